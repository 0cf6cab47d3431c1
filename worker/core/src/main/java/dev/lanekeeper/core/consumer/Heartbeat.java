package dev.lanekeeper.core.consumer;

import dev.lanekeeper.core.gate.Hindrance;
import dev.lanekeeper.core.shared.Member;
import dev.lanekeeper.core.store.consumer.Admission;
import dev.lanekeeper.core.store.consumer.WorkerCrashes;
import dev.lanekeeper.core.store.consumer.WorkerHealth;
import dev.lanekeeper.core.store.consumer.WorkerRow;
import dev.lanekeeper.core.store.consumer.WorkerRows;
import dev.lanekeeper.core.store.consumer.WorkerState;
import java.util.function.Supplier;
import org.jdbi.v3.core.Jdbi;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes this worker's row in the database whenever the shared heartbeat is not enough, and checks
 * the rows of other workers for different rules. Thread-safe.
 */
final class Heartbeat {
  private static final Logger log = LoggerFactory.getLogger(Heartbeat.class);

  /**
   * What a worker reports of itself.
   *
   * @param running the number of messages that are being processed
   */
  record Status(boolean isPaused, int running, WorkerHealth health) {}

  private final WorkerRows rows = new WorkerRows();
  private final WorkerCrashes crashes = new WorkerCrashes();
  private final Jdbi jdbi;
  private final Jdbi reserved;
  private final Member member;
  private final WorkerRow.Identity worker;
  private final Admission admission;
  private volatile boolean hasFailed;
  private boolean hasRow;
  private boolean isPeriodic;
  private boolean isStopping;
  private boolean hasEnded;
  private Status status = new Status(false, 0, WorkerHealth.GOOD);
  private long checkedChanges;

  /**
   * @param reserved runs the statements that must not wait for the pool
   */
  Heartbeat(
      Jdbi jdbi, Jdbi reserved, Member member, WorkerRow.Identity worker, Admission admission) {
    this.jdbi = jdbi;
    this.reserved = reserved;
    this.member = member;
    this.worker = worker;
    this.admission = admission;
  }

  /** Writes the first heartbeat, and throws if that fails. */
  synchronized void start(Status first) {
    beat(first);
    member.beginBeats();
  }

  /**
   * Reports the status unless the row has it. Must be called every second.
   *
   * @param source is read under the lock, so that an older status cannot replace a newer one
   */
  synchronized void run(Supplier<Status> source) {
    Status current = source.get();
    if (!isPeriodic) {
      isPeriodic = true;
      member
          .beginBeats(); // Connecting to the broker may have taken long, which is no interruption.
    }
    try {
      if (!member.isCovered() || !current.equals(status) || member.changes() != checkedChanges) {
        beat(current);
      }
    } catch (RuntimeException unavailable) {
      member.setReceiving(false);
      log.debug("cannot report to the database that this worker runs", unavailable);
    }
  }

  private void beat(Status current) {
    if (hasEnded) {
      return; // A late heartbeat would make the stop look like a crash.
    }
    boolean wasAdmitted = isAdmitted();
    boolean isPaused = current.isPaused() || !wasAdmitted || isStopping;
    WorkerHealth health = admission.describe(current.health());
    report(isPaused ? WorkerState.PAUSED : WorkerState.RECEIVING, current.running(), health);
    member.countBeat();
    status = current;
    long changes = member.changes();
    if (!member.isCovered() || changes != checkedChanges) {
      admission.update(reserved);
      checkedChanges = changes;
    }
    member.setReceiving(isPeriodic && !isPaused && !member.gate().has(Hindrance.EARLIER_RULES));
    if (isAdmitted() != wasAdmitted
        || !admission
            .describe(WorkerHealth.GOOD)
            .differentRules()
            .equals(health.differentRules())) {
      beat(current); // Other workers wait for this change.
    }
  }

  private boolean isAdmitted() {
    return !member.gate().has(Hindrance.NOT_ADMITTED);
  }

  private void report(WorkerState state, int runningCount, WorkerHealth current) {
    String group = worker.consumerGroup();
    if (hasRow) {
      // In a transaction, a worker that freezes would keep its row locked against the verdict.
      boolean isKnown =
          reserved.withHandle(handle ->
              rows.heartbeat(handle, group, member.id(), state, runningCount, current, isPeriodic));
      if (isKnown) {

        return;
      }
      // This worker's row is gone, as after a restore from a backup, so register again.
      hasRow = false;
    }
    jdbi.useTransaction(handle -> {
      rows.insert(handle, member.id(), worker, state);
      rows.reportHealth(handle, group, member.id(), current);
    });
    hasRow = true;
  }

  /** Reports that the worker receives no further messages. */
  synchronized void reportStopping() {
    isStopping = true;
    beat(status);
  }

  /** Notes a fatal error, which a message may have caused. */
  void markFailed() {
    hasFailed = true;
  }

  /** Records that the worker has stopped. After a fatal error, that counts as a crash. */
  synchronized void end() {
    hasEnded = true;
    member.setReceiving(false);
    jdbi.useTransaction(handle -> {
      if (hasFailed) {
        crashes.declareFailed(handle, worker.consumerGroup(), member.id());
      } else {
        rows.stop(handle, worker.consumerGroup(), member.id());
      }
    });
  }
}
