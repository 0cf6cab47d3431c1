package dev.lanekeeper.pull;

import dev.lanekeeper.common.output.DurationText;
import dev.lanekeeper.core.receive.PullClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import org.apache.rocketmq.common.message.MessageQueue;
import org.apache.rocketmq.remoting.protocol.body.ConsumerRunningInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out which of the group's consumers that are not workers respect queue locks. Only ordered
 * listeners do; a concurrent one is the default of rocketmq-spring. Not thread-safe.
 */
final class OtherConsumers {
  private static final Logger log = LoggerFactory.getLogger(OtherConsumers.class);

  /** A concurrent listener rebalances within this time of a change, even if it is not notified. */
  private static final Duration REBALANCE_TIME = Duration.ofSeconds(21);

  /**
   * A consumer that is not a worker.
   *
   * @param isOrdered whether it is known to wait for queue locks
   * @param consumed the queues that it may be consuming without a lock, in addition to its share
   */
  record Other(String id, boolean isOrdered, Set<MessageQueue> consumed) {}

  private final GroupClient client;
  private final Runnable onConcurrent;
  private final LongSupplier nanoTime;
  private final Set<String> ordered = new HashSet<>();
  private final Set<String> reported = new HashSet<>();
  private List<String> lastMembers = List.of();
  private long changedAt;

  OtherConsumers(GroupClient client, Runnable onConcurrent, LongSupplier nanoTime) {
    this.onConcurrent = onConcurrent;
    this.client = client;
    this.nanoTime = nanoTime;
  }

  /**
   * Describes the members that are not workers.
   *
   * @param notHeld the queues that this worker has not locked
   */
  List<Other> among(List<String> members, Set<MessageQueue> notHeld) throws InterruptedException {
    if (!members.equals(lastMembers)) {
      lastMembers = members;
      changedAt = nanoTime.getAsLong();
      ordered.retainAll(members);
      reported.retainAll(members);
    }
    List<Other> others = new ArrayList<>();
    for (String id : new TreeSet<>(members)) {
      if (!PullClient.isWorker(id)) {
        others.add(ordered.contains(id) ? new Other(id, true, Set.of()) : ask(id, notHeld));
      }
    }
    return others;
  }

  private Other ask(String id, Set<MessageQueue> notHeld) throws InterruptedException {
    try {
      ConsumerRunningInfo info = client.describe(id);
      if (Boolean.parseBoolean(
          String.valueOf(info.getProperties().get(ConsumerRunningInfo.PROP_CONSUME_ORDERLY)))) {
        ordered.add(id);
        return new Other(id, true, Set.of());
      }
      if (reported.add(id)) {
        log.info(
            "consumer {} is a concurrent listener, which ignores queue locks: workers leave its queues to it until it stops",
            id);
      }
      onConcurrent.run();
      return new Other(id, false, info.getMqTable().keySet());
    } catch (IOException failure) {
      if (reported.add(id)) {
        log.warn(
            "consumer {} may ignore queue locks, so workers leave its queues to it, and wait {} before they take one."
                + " Asking it needs the right Get on the consumer group, and failed: {}",
            id,
            DurationText.of(REBALANCE_TIME),
            failure.getMessage());
      }
      return new Other(
          id,
          false,
          nanoTime.getAsLong() - changedAt < REBALANCE_TIME.toNanos() ? notHeld : Set.of());
    }
  }
}
