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
 * Updates this worker's row in the database, and checks the rows of other workers for different
 * rules. Thread-safe.
 */
final class Heartbeat implements Runnable {
  private static final Logger log = LoggerFactory.getLogger(Heartbeat.class);

  /** The task runs a second after its last run has ended. */
  private static final Duration MIN_INTERVAL = Duration.ofMillis(900);

  private static final Duration RULES_INTERVAL = Duration.ofSeconds(5);

  /** A longer gap between two heartbeats shows a problem with this worker or with the database. */
  private static final Duration MAX_STEADY_GAP = Duration.ofSeconds(3);

  private final Jdbi jdbi;
  private final WorkerRow.Identity worker;
  private final Admission admission;
  private final BooleanSupplier isPaused;
  private final IntSupplier running;
  private final Supplier<WorkerHealth> health;
  private final LongSupplier nanoTime;

  private final WorkerRows rows = new WorkerRows();
  private final WorkerCrashes crashes = new WorkerCrashes();
  private volatile boolean hadUnregisteredWorkers;
  private final String id;
  private boolean hasRow;
  private volatile boolean isStopping;
  private volatile boolean hasFailed;
  private WorkerState reportedState = WorkerState.RECEIVING;
  private int reportedRunning;
  private List<Condition> reportedConditions = List.of();

  private boolean isPeriodic;
  private long rulesCheckedAt;
  private volatile long lastReportNanos;
  private volatile long steadySince;
  private volatile boolean wasInterrupted;

  /**
   * @param running returns the number of messages that are being processed
   * @param nanoTime a monotonic clock, in nanoseconds
   */
  Heartbeat(
      String id,
      Jdbi jdbi,
      WorkerRow.Identity worker,
      Admission admission,
      BooleanSupplier isPaused,
      IntSupplier running,
      Supplier<WorkerHealth> health,
      LongSupplier nanoTime) {
    this.id = id;
    this.jdbi = jdbi;
    this.worker = worker;
    this.admission = admission;
    this.isPaused = isPaused;
    this.running = running;
    this.health = health;
    this.nanoTime = nanoTime;
  }

  /**
   * Returns whether only workers without a row have run before, whose crashes cannot be detected.
   */
  boolean hadUnregisteredWorkers() {
    return hadUnregisteredWorkers;
  }

  /** Returns whether this worker's heartbeats are on time, and have been for the given time. */
  boolean isSteadyFor(Duration time) {
    long now = nanoTime.getAsLong();
    return now - lastReportNanos <= MAX_STEADY_GAP.toNanos() && now - steadySince >= time.toNanos();
  }

  /** Returns whether no heartbeat of this worker has been late. */
  boolean wasAlwaysSteady() {
    return isSteadyFor(Duration.ZERO) && !wasInterrupted;
  }

  /**
   * Writes a heartbeat if one is due, or if the worker's pause state or health conditions have
   * changed.
   */
  @Override
  public synchronized void run() {
    if (!isPeriodic) {
      // Connecting to the broker may have taken long, which is no interruption.
      isPeriodic = true;
      steadySince = nanoTime.getAsLong();
      lastReportNanos = steadySince - MIN_INTERVAL.toNanos();
    }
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
    boolean isRoutine = hasRow && admission.mayReceive() && !hasChanged;
    if (isRoutine && nanoTime.getAsLong() - lastReportNanos < MIN_INTERVAL.toNanos()) {
      return;
    }
    report(state, runningCount, current);
    long now = nanoTime.getAsLong();
    if (!isPeriodic || now - lastReportNanos > MAX_STEADY_GAP.toNanos()) {
      steadySince = now;
      wasInterrupted = isPeriodic;
    }
    lastReportNanos = now;
    if (!isRoutine || now - rulesCheckedAt >= RULES_INTERVAL.toNanos()) {
      admission.update(jdbi);
      rulesCheckedAt = now;
    }
    reportedState = state;
    reportedRunning = runningCount;
    reportedConditions = current.conditions();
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
      // In a transaction, a worker that freezes would keep its row locked against the verdict.
      boolean isKnown =
          jdbi.withHandle(
              handle ->
                  rows.heartbeat(handle, group, id, state, runningCount, current, isPeriodic));
      if (isKnown) {

        return;
      }
      // This worker's row is gone, as after a restore from a backup, so register again.
      hasRow = false;
    }
    jdbi.useTransaction(
        handle -> {
          if (crashes.hadUnregisteredWorkers(handle, group)) {
            hadUnregisteredWorkers = true;
          }
          rows.insert(handle, id, worker, state);
          rows.reportHealth(handle, group, id, current);
        });
    hasRow = true;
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
            crashes.declareFailed(handle, worker.consumerGroup(), id);
          } else {
            rows.stop(handle, worker.consumerGroup(), id);
          }
        });
  }
}
