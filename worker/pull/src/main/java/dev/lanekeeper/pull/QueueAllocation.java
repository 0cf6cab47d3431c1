package dev.lanekeeper.pull;

import dev.lanekeeper.core.receive.PullClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.rocketmq.client.consumer.rebalance.AllocateMessageQueueAveragely;
import org.apache.rocketmq.common.message.MessageQueue;

/**
 * Divides the queues of one topic among its workers. Other consumers get the share that the classic
 * client's default strategy gives them, which rocketmq-spring uses too. Immutable.
 *
 * @param topic the topic's name without a namespace
 * @param members all clients of the consumer group, including the workers of its other topics
 * @param gone the ids of the workers that are gone, although the broker may still list them
 */
record QueueAllocation(
    String topic,
    List<MessageQueue> queues,
    List<String> members,
    List<OtherConsumers.Other> others,
    Set<String> gone) {

  /**
   * Returns the queues of a worker. It keeps those that would go to an ordered listener, which does
   * not know their held messages and would overtake them. It has none that a concurrent listener
   * consumes.
   *
   * @param held the queues that the worker has locked
   */
  Set<MessageQueue> of(String worker, Set<MessageQueue> held) {
    Set<MessageQueue> own = new TreeSet<>();
    List<MessageQueue> ofWorkers = new ArrayList<>(queues);
    for (OtherConsumers.Other other : others) {
      List<MessageQueue> share = share(other.id(), queues, members);
      ofWorkers.removeAll(share);
      if (other.isOrdered()) {
        share.stream().filter(held::contains).forEach(own::add);
      }
    }
    // A worker that has reconnected is listed twice, but would take only one share.
    List<String> workers =
        members.stream().filter(id -> PullClient.isWorkerOf(id, topic)).distinct().toList();
    own.addAll(share(worker, ofWorkers, workers));
    // Only the shares of frozen workers move. All workers must compute the same shares.
    List<MessageQueue> orphaned =
        workers.stream()
            .filter(this::isGone)
            .flatMap(id -> share(id, ofWorkers, workers).stream())
            .toList();
    own.addAll(share(worker, orphaned, workers.stream().filter(id -> !isGone(id)).toList()));
    others.forEach(other -> own.removeAll(other.consumed()));
    return own;
  }

  private boolean isGone(String clientId) {
    return ClientIds.worker(clientId).filter(gone::contains).isPresent();
  }

  private List<MessageQueue> share(String id, List<MessageQueue> divided, List<String> ids) {
    return divided.isEmpty() || !ids.contains(id)
        ? List.of()
        : new AllocateMessageQueueAveragely().allocate(topic, id, divided, ids);
  }
}
