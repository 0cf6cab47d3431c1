package dev.lanekeeper.pull;

import dev.lanekeeper.engine.internal.receive.PullClient;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.apache.rocketmq.client.consumer.AllocateMessageQueueStrategy;
import org.apache.rocketmq.client.consumer.rebalance.AllocateMessageQueueAveragely;
import org.apache.rocketmq.common.message.MessageQueue;

/**
 * Divides the queues of one topic among its workers. Other consumers get the share that the classic
 * client's default strategy gives them, which rocketmq-spring uses too. The broker lists all
 * clients of a group, so the clients of the group's other topics must be left out. During a
 * takeover, a worker also keeps the locked queues that would go to a consumer other than a worker.
 * That consumer does not know the held messages of the queue, and would overtake them. Thread-safe.
 */
final class QueueAllocation implements AllocateMessageQueueStrategy {

  /** Receives the result of each rebalancing, before the client locks the new queues. */
  interface Listener {
    void allocated(List<MessageQueue> queues, int otherConsumers);
  }

  private final AllocateMessageQueueStrategy evenly = new AllocateMessageQueueAveragely();
  private final String topic;
  private final String qualifiedTopic;
  private final Predicate<MessageQueue> isLocked;
  private final Listener listener;

  QueueAllocation(
      String topic, String qualifiedTopic, Predicate<MessageQueue> isLocked, Listener listener) {
    this.topic = topic;
    this.qualifiedTopic = qualifiedTopic;
    this.isLocked = isLocked;
    this.listener = listener;
  }

  @Override
  public List<MessageQueue> allocate(
      String group, String ownId, List<MessageQueue> queues, List<String> consumerIds) {
    // The client also subscribes to the group's other topics, and to its retry topic, whose
    // messages have lost their order.
    if (queues.isEmpty() || !queues.get(0).getTopic().equals(qualifiedTopic)) {
      return List.of();
    }
    List<String> others = consumerIds.stream().filter(id -> !PullClient.isWorker(id)).toList();
    List<String> workers =
        consumerIds.stream().filter(id -> PullClient.isWorkerOf(id, topic)).toList();
    List<MessageQueue> ofOthers =
        others.stream()
            .flatMap(other -> evenly.allocate(group, other, queues, consumerIds).stream())
            .toList();
    List<MessageQueue> ofWorkers =
        queues.stream().filter(queue -> !ofOthers.contains(queue)).toList();
    List<MessageQueue> own = new ArrayList<>();
    if (!ofWorkers.isEmpty() && workers.contains(ownId)) {
      own.addAll(evenly.allocate(group, ownId, ofWorkers, workers));
    }
    ofOthers.stream().filter(isLocked).forEach(own::add);
    listener.allocated(own, others.size());
    return own;
  }

  @Override
  public String getName() {
    return evenly.getName();
  }
}
