package dev.lanekeeper.core.consumer;

import dev.lanekeeper.core.admin.ProbeResult;
import dev.lanekeeper.core.admin.ReadFailureLog;
import dev.lanekeeper.core.admin.TopicRoute;
import dev.lanekeeper.core.store.consumer.ConsumerListener;
import dev.lanekeeper.core.store.consumer.KnownBrokers;
import dev.lanekeeper.core.store.queue.AddedQueues;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports write queues that no consumer reads, and records a topic's original queues. One thread
 * passes in the routes and another records, so that a slow proxy delays no database task.
 */
final class QueueWatch {
  private static final Logger log = LoggerFactory.getLogger(QueueWatch.class);

  private final ReadFailureLog failures =
      ReadFailureLog.delayed(log, "the topic's route", "missing brokers are not detected");
  private final Jdbi jdbi;
  private final AddedQueues addedQueues;
  private final Supplier<Instant> resolvedAt;
  private final ConsumerListener listener;
  private volatile Optional<Reading> first = Optional.empty();
  private volatile Optional<Reading> recorded = Optional.empty();
  private volatile int unreadQueues;

  /** The queues of the first route after a time. */
  private record Reading(Instant after, Map<String, Integer> queues) {}

  /**
   * @param resolvedAt changes after an accepted loss and in a recreated topic, which both delete
   *     the record of the original queues
   */
  QueueWatch(
      Jdbi jdbi, AddedQueues addedQueues, Supplier<Instant> resolvedAt, ConsumerListener listener) {
    this.resolvedAt = resolvedAt;
    this.jdbi = jdbi;
    this.addedQueues = addedQueues;
    this.listener = listener;
  }

  void examine(ProbeResult<TopicRoute> result) {
    boolean isKnown = TopicRoute.brokersOf(result).isPresent();
    listener.routeRead(isKnown);
    if (!isKnown && result instanceof ProbeResult.Failed<TopicRoute> failure) {
      failures.failed(failure.reason());
      return;
    }
    failures.succeeded();
    if (!(result instanceof ProbeResult.Success(TopicRoute route))) {
      return;
    }
    Instant after = resolvedAt.get();
    if (first.filter(known -> known.after().equals(after)).isEmpty()
        && !route.queuesByBroker().isEmpty()) {
      first = Optional.of(new Reading(after, route.queuesByBroker()));
    }
    if (route.unreadQueues() != unreadQueues) {
      listener.queuesUnread(route.unreadQueues());
    }
    unreadQueues = route.unreadQueues();
  }

  /** Returns how many queues of the last known route no consumer reads. */
  int unreadQueues() {
    return unreadQueues;
  }

  boolean needsRecord() {
    return !first.equals(recorded);
  }

  void record() {
    Optional<Reading> reading = first;
    if (reading.isEmpty() || reading.equals(recorded)) {
      return;
    }
    if (jdbi.inTransaction(handle -> tryRecord(handle, reading.get().queues()))) {
      recorded = reading;
    } else {
      first = Optional.empty(); // The next route takes its place.
    }
  }

  /**
   * Returns whether the original queues are recorded afterwards. A route that lacks a known broker
   * is not recorded, because that broker's quiet queues would look added.
   */
  private boolean tryRecord(Handle handle, Map<String, Integer> queuesByBroker) {
    boolean isComplete =
        new KnownBrokers()
            .list(handle, addedQueues.consumerGroup(), addedQueues.topic()).stream()
                .allMatch(broker -> queuesByBroker.containsKey(broker.name()));
    if (isComplete) {
      addedQueues.recordOriginal(handle, queuesByBroker);
    }
    return isComplete || addedQueues.read(handle).isPresent();
  }
}
