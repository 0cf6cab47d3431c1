package dev.lanekeeper.engine.internal.runtime;

import dev.lanekeeper.engine.internal.store.consumer.Admission;
import dev.lanekeeper.engine.internal.store.consumer.Condition;
import dev.lanekeeper.engine.internal.store.consumer.WorkerCrashes;
import dev.lanekeeper.engine.internal.store.consumer.WorkerHealth;
import dev.lanekeeper.engine.internal.store.consumer.WorkerRow;
import dev.lanekeeper.engine.internal.store.consumer.WorkerRows;
import dev.lanekeeper.engine.internal.store.consumer.WorkerState;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jdbi.v3.core.Jdbi;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Updates this worker's row in the database, and checks the rows of other workers for crashes and
 * different rules. Thread-safe.
 */
final class Heartbeat implements Runnable {
  private static final Logger log = LoggerFactory.getLogger(Heartbeat.class);
  private static final Duration INTERVAL = Duration.ofSeconds(5);

  private final Jdbi jdbi;
  private final WorkerRow.Identity worker;
  private final Admission admission;
  private final BooleanSupplier isPaused;
  private final IntSupplier running;
  private final Supplier<WorkerHealth> health;
  private final LongSupplier nanoTime;

  private final Duration cautiousStart;
  private final WorkerRows rows = new WorkerRows();
  private final WorkerCrashes crashes = new WorkerCrashes();
  private boolean hadUnregisteredWorkers;
  private volatile boolean mayHaveCrashed;
  private final String id;
  private boolean hasRow;
  private volatile boolean isStopping;
  private volatile boolean hasFailed;
  private WorkerState reportedState = WorkerState.RECEIVING;
  private int reportedRunning;
  private List<Condition> reportedConditions = List.of();

  private long lastReportNanos;

  /**
   * @param running returns the number of messages that are being processed
   * @param nanoTime a monotonic clock, in nanoseconds
   * @param cautiousStart how long after a worker's crash the messages that it was processing may be
   *     redelivered; zero to ignore crashes
   */
  Heartbeat(
      String id,
      Jdbi jdbi,
      WorkerRow.Identity worker,
      Admission admission,
      BooleanSupplier isPaused,
      IntSupplier running,
      Supplier<WorkerHealth> health,
      LongSupplier nanoTime,
      Duration cautiousStart) {
    this.id = id;
    this.jdbi = jdbi;
    this.worker = worker;
    this.admission = admission;
    this.isPaused = isPaused;
    this.running = running;
    this.health = health;
    this.nanoTime = nanoTime;

    this.cautiousStart = cautiousStart;
    this.mayHaveCrashed = !cautiousStart.isZero();
  }

  /**
   * Returns whether a worker may have crashed recently, in which case any arriving message could
   * have caused the crash.
   */
  boolean mayHaveCrashed() {
    return mayHaveCrashed;
  }

  /**
   * Writes a heartbeat if one is due, or if the worker's pause state or health conditions have
   * changed.
   */
  @Override
  public void run() {
    try {
      beat();
    } catch (RuntimeException unavailable) {
      log.debug("cannot report to the database that this worker runs", unavailable);
    }
  }

  private synchronized void beat() {
    boolean wasAdmitted = admission.isAdmitted();
    WorkerState state =
        isPaused.getAsBoolean() || !wasAdmitted || isStopping
            ? WorkerState.PAUSED
            : WorkerState.RECEIVING;
    // A rewind must wait for a stopping worker, which still stores offsets.
    int runningCount = Math.max(running.getAsInt(), isStopping ? 1 : 0);
    WorkerHealth current = admission.describe(health.get());
    boolean hasChanged =
        !current.conditions().equals(reportedConditions)
            || state != reportedState
            || (state == WorkerState.PAUSED && runningCount != reportedRunning);
    if (hasRow
        && admission.mayReceive()
        && !hasChanged
        && nanoTime.getAsLong() - lastReportNanos < INTERVAL.toNanos()) {
      return;
    }
    report(state, runningCount, current);
    admission.update(jdbi);
    checkForCrashes();
    reportedState = state;
    reportedRunning = runningCount;
    reportedConditions = current.conditions();
    lastReportNanos = nanoTime.getAsLong();
    if (admission.isAdmitted() != wasAdmitted
        || !admission
            .describe(WorkerHealth.GOOD)
            .differentRules()
            .equals(current.differentRules())) {
      // Report the change at once. Other workers wait for it.
      beat();
    }
  }

  /** Writes the first heartbeat, and throws if that fails. */
  void start() {
    beat();
  }

  private void report(WorkerState state, int runningCount, WorkerHealth current) {
    String group = worker.consumerGroup();
    if (hasRow) {
      boolean isKnown =
          jdbi.inTransaction(
              handle -> rows.heartbeat(handle, group, id, state, runningCount, current));
      if (isKnown) {

        return;
      }
      // This worker's row is gone, as after a restore from a backup, so register again.
      hasRow = false;
    }
    jdbi.useTransaction(
        handle -> {
          hadUnregisteredWorkers |= crashes.hadUnregisteredWorkers(handle, group);
          rows.insert(handle, id, worker, state);
          rows.reportHealth(handle, group, id, current);
        });
    hasRow = true;
  }

  private void checkForCrashes() {
    if (!cautiousStart.isZero()) {
      mayHaveCrashed =
          jdbi.inTransaction(
              handle ->
                  crashes.isCrashSuspected(
                      handle, worker.consumerGroup(), id, cautiousStart, hadUnregisteredWorkers));
    }
  }

  /** Reports that the worker receives no further messages. */
  void reportStopping() {
    isStopping = true;
    beat();
  }

  /** Notes a fatal error, which a message may have caused. */
  void markFailed() {
    hasFailed = true;
  }

  /** Records that the worker has stopped. After a fatal error, that counts as a crash. */
  void end() {
    jdbi.useTransaction(
        handle -> {
          if (hasFailed) {
            crashes.declareGone(handle, worker.consumerGroup(), id);
          } else {
            rows.stop(handle, worker.consumerGroup(), id);
          }
        });
  }
}
