package dev.lanekeeper.pull;

import dev.lanekeeper.engine.internal.receive.PullClient;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.apache.rocketmq.client.consumer.AllocateMessageQueueStrategy;
import org.apache.rocketmq.client.consumer.rebalance.AllocateMessageQueueAveragely;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.message.MessageQueue;

/**
 * Divides the queues like the classic client's default strategy, which rocketmq-spring uses too.
 * During a takeover, a worker also keeps the locked queues that would go to a consumer other than a
 * worker. That consumer does not know the held messages of the queue, and would overtake them.
 * Thread-safe.
 */
final class QueueAllocation implements AllocateMessageQueueStrategy {

  /** Receives the result of each rebalancing, before the client locks the new queues. */
  interface Listener {
    void allocated(List<MessageQueue> queues, int otherConsumers);
  }

  private final AllocateMessageQueueStrategy evenly = new AllocateMessageQueueAveragely();
  private final Predicate<MessageQueue> isLocked;
  private final Listener listener;

  QueueAllocation(Predicate<MessageQueue> isLocked, Listener listener) {
    this.isLocked = isLocked;
    this.listener = listener;
  }

  @Override
  public List<MessageQueue> allocate(
      String group, String ownId, List<MessageQueue> queues, List<String> consumerIds) {
    // The client also subscribes to the group's retry topic, whose messages have lost their order.
    if (queues.isEmpty() || queues.get(0).getTopic().startsWith(MixAll.RETRY_GROUP_TOPIC_PREFIX)) {
      return List.of();
    }
    List<String> others = consumerIds.stream().filter(id -> !PullClient.isWorker(id)).toList();
    List<MessageQueue> own = new ArrayList<>(evenly.allocate(group, ownId, queues, consumerIds));
    for (String other : others) {
      evenly.allocate(group, other, queues, consumerIds).stream()
          .filter(isLocked)
          .forEach(own::add);
    }
    listener.allocated(own, others.size());
    return own;
  }

  @Override
  public String getName() {
    return evenly.getName();
  }
}
