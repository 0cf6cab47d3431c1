package dev.lanekeeper.core.consumer;

import dev.lanekeeper.core.admin.ProbeResult;
import dev.lanekeeper.core.admin.ReadFailureLog;
import dev.lanekeeper.core.admin.TopicRoute;
import dev.lanekeeper.core.store.consumer.ConsumerListener;
import dev.lanekeeper.core.store.queue.AddedQueues;
import java.util.Map;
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
  private final ConsumerListener listener;
  private volatile Map<String, Integer> firstQueues = Map.of();
  private volatile boolean isRecorded;
  private volatile int unreadQueues;

  QueueWatch(Jdbi jdbi, AddedQueues addedQueues, ConsumerListener listener) {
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
    if (firstQueues.isEmpty()) {
      firstQueues = route.queuesByBroker();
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
    return !isRecorded && !firstQueues.isEmpty();
  }

  void record() {
    if (needsRecord()) {
      jdbi.useTransaction(handle -> addedQueues.recordOriginal(handle, firstQueues));
      isRecorded = true;
    }
  }
}
