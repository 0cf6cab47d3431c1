package dev.lanekeeper.core.consumer;

import dev.lanekeeper.common.output.CountText;
import dev.lanekeeper.core.lane.LaneScheduler;
import dev.lanekeeper.core.process.Deferrals;
import dev.lanekeeper.core.receive.Receiver;
import dev.lanekeeper.core.schedule.Deadline;
import dev.lanekeeper.core.store.consumer.WorkerRows;
import dev.lanekeeper.core.store.consumer.WorkerState;
import dev.lanekeeper.core.store.group.GroupQueries;
import dev.lanekeeper.core.telemetry.LogEvent;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.JdbiException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The first step of a stop in pull mode. A listener without Lanekeeper may get the queues next, and
 * it would overtake deferred messages. So the worker keeps its queues until these messages are
 * finished, unless only workers will continue. Thread-safe.
 */
record Handover(
    String name,
    Jdbi reading,
    Heartbeat heartbeat,
    LaneScheduler lanes,
    Deferrals deferrals,
    Receiver receiver) {
  private static final Logger log = LoggerFactory.getLogger(Handover.class);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  /** Lets the lanes finish the deferred messages, at most until the deadline. */
  void finishDeferred(Deadline deadline) {
    try {
      // Of several workers that stop at once, at least one then sees that no other continues.
      heartbeat.reportStopping();
      while (!lanes.isHalted()
          && !deadline.remaining().isZero()
          && deferrals.refresh().messages() > 0
          && mayListenerFollow()) {
        TimeUnit.MILLISECONDS.sleep(POLL_INTERVAL.toMillis());
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    } catch (JdbiException unavailable) {
      log.debug("cannot finish the deferred messages", unavailable);
    }
  }

  /** Warns of the messages that stay in the database. Call this after the stop is recorded. */
  void reportRest() {
    long deferred = deferrals.refresh().messages();
    long held = new GroupQueries(reading, name).counts().held();
    if (deferred + held > 0 && mayListenerFollow()) {
      LogEvent.MESSAGES_LEFT
          .line()
          .addKeyValue("count", deferred + held)
          .log(
              "consumer group {} stops with {} and {} in the database. Only a worker applies them, and any other listener overtakes them."
                  + " Before you go back to such a listener, start a worker, resolve the parked groups, and wait until lanekeeper_deferred is 0;"
                  + " see worker/docs/takeover.md#go-back-to-the-listener",
              name,
              CountText.of(deferred, "deferred message"),
              CountText.of(held, "held message"));
    }
  }

  private boolean mayListenerFollow() {
    return receiver.hasOtherConsumers()
        || reading.withHandle(handle -> new WorkerRows().list(handle, name)).stream()
            .noneMatch(worker -> worker.isAlive() && worker.state() == WorkerState.RECEIVING);
  }
}
