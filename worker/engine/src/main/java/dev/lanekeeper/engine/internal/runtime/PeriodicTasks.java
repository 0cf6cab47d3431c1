package dev.lanekeeper.engine.internal.runtime;

import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.engine.internal.backlog.BacklogWatch;
import dev.lanekeeper.engine.internal.lane.LaneScheduler;
import dev.lanekeeper.engine.internal.operate.GroupCounts;
import dev.lanekeeper.engine.internal.operate.LongestBlockedGroup;
import dev.lanekeeper.engine.internal.process.HandlerWatchdog;
import dev.lanekeeper.engine.internal.process.Processing;
import dev.lanekeeper.engine.internal.receive.CircuitBreaker;
import dev.lanekeeper.engine.internal.receive.PauseWatch;
import dev.lanekeeper.engine.internal.receive.Recovery;
import dev.lanekeeper.engine.internal.store.GroupState;
import dev.lanekeeper.engine.internal.store.consumer.BrokerWatch;
import dev.lanekeeper.engine.internal.telemetry.GroupMetrics;
import dev.lanekeeper.engine.internal.telemetry.HeadOfLine;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Schedules the periodic tasks of a worker. {@link MaintenanceTask} and the purge of expired rows
 * share a thread, and thus one database connection. Recovery from outages has its own thread,
 * because it must continue while those tasks are blocked.
 */
final class PeriodicTasks {

  private static final Duration MAINTENANCE_INTERVAL = Duration.ofSeconds(2);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
  private static final Duration SECOND = Duration.ofSeconds(1);

  private final SqlDatabase database;
  private final String consumerGroup;
  private final Processing processing;
  private final BooleanSupplier isOutage;
  private final GroupMetrics groupMetrics;
  private final BrokerWatch brokers;
  private final PauseWatch pause;
  private final BooleanSupplier isPaused;
  private final Heartbeat heartbeat;
  private final RequestTasks requests;
  private final MaintenanceTask tasks;
  private final MaintenanceTask deferred;
  private final ScheduledExecutorService laneTimer;
  private final ScheduledExecutorService maintenance;
  private final ScheduledExecutorService pauseTimer;
  private final ScheduledExecutorService recoveryTimer;
  private final ScheduledExecutorService backlogTimer;
  private volatile List<LongestBlockedGroup> slowestHeld = List.of();
  private volatile GroupCounts counts = GroupCounts.empty();

  /**
   * @param isOutage whether nothing can be received or processed at present
   * @param circuitBreaker the circuit breaker to which database failures are reported; tasks are
   *     skipped while it suspends work
   */
  PeriodicTasks(
      Threads threads,
      SqlDatabase database,
      String consumerGroup,
      Processing processing,
      LaneScheduler lanes,
      PauseWatch pause,
      BooleanSupplier isPaused,
      Heartbeat heartbeat,
      BooleanSupplier isOutage,
      GroupMetrics groupMetrics,
      BrokerWatch brokers,
      RequestTasks requests,
      CircuitBreaker circuitBreaker,
      Consumer<Throwable> onFatal) {
    this.laneTimer = threads.scheduler("lanes", 2);
    this.maintenance = threads.scheduler("maintenance", 1);
    this.pauseTimer = threads.scheduler("pause", 1);
    this.recoveryTimer = threads.scheduler("recovery", 1);
    this.backlogTimer = threads.scheduler("backlog", 1);
    this.database = database;
    this.consumerGroup = consumerGroup;
    this.processing = processing;
    this.pause = pause;
    this.isPaused = isPaused;
    this.heartbeat = heartbeat;
    this.isOutage = isOutage;
    this.groupMetrics = groupMetrics;
    this.brokers = brokers;
    this.requests = requests;
    this.deferred =
        new MaintenanceTask(
            "deferred messages", List.of(lanes::continueDeferred), circuitBreaker, onFatal);
    this.tasks =
        new MaintenanceTask(
            "held messages and gaps",
            List.of(
                processing.gapTimeout()::resumeClosedGaps,
                () -> processing.heldMessages().groupsToDrain().forEach(lanes::drain),
                brokers::update,
                this::parkOverdueGaps,
                processing.pendingWrites()::flush,
                this::countGroups),
            circuitBreaker,
            onFatal);
  }

  /** Schedules all tasks. */
  void start(
      HandlerWatchdog.Limits handlerLimits,
      Recovery recovery,
      Optional<PurgeTask> purge,
      Optional<BacklogWatch> backlog) {
    every(pauseTimer, this::checkPause, SECOND, SECOND);
    every(maintenance, heartbeat, SECOND, SECOND);
    requests.start();
    every(laneTimer, unlessPaused(deferred), Duration.ZERO, SECOND);
    every(laneTimer, () -> processing.watchdog().check(handlerLimits), SECOND, SECOND);
    every(maintenance, unlessPaused(tasks), MAINTENANCE_INTERVAL, MAINTENANCE_INTERVAL);
    every(recoveryTimer, recovery, POLL_INTERVAL, POLL_INTERVAL);
    purge.ifPresent(
        task ->
            every(
                maintenance,
                unlessPaused(task),
                PurgeTask.BATCH_INTERVAL,
                PurgeTask.BATCH_INTERVAL));
    every(backlogTimer, brokers::readRoute, Duration.ZERO, BrokerWatch.ROUTE_INTERVAL);
    backlog.ifPresent(
        watch -> every(backlogTimer, watch, Duration.ZERO, BacklogWatch.POLL_INTERVAL));
  }

  /**
   * Checks whether the consumer group is paused. A paused worker closes its connections, so that
   * the database can be stopped, renamed or restored.
   */
  private void checkPause() {
    boolean before = pause.isPaused();
    pause.run();
    if (pause.isPaused()) {
      database.closeIdleConnections();
    } else if (before) {
      database.keepConnections();
    }
  }

  private Runnable unlessPaused(Runnable task) {
    return () -> {
      if (!isPaused.getAsBoolean()) {
        task.run();
      }
    };
  }

  /** Returns the groups whose held messages have waited longest, as last read from the database. */
  List<LongestBlockedGroup> slowestHeld() {
    return slowestHeld;
  }

  /**
   * Returns the counts of blocked groups, held messages and dead letters, as last read from the
   * database.
   */
  GroupCounts counts() {
    return counts;
  }

  /** Stops redrives and other operator requests after their current message. */
  void stopRequests() {
    requests.stop();
  }

  /**
   * Stops the tasks, and finishes the remaining database work.
   *
   * @param limit how long that may take
   */
  void stop(Duration limit) throws InterruptedException {
    requests.close(limit.dividedBy(2));
    pauseTimer.shutdownNow();
    recoveryTimer.shutdownNow();
    backlogTimer.shutdownNow();
    laneTimer.shutdown();
    if (!processing.deferrals().isEmpty()) {
      maintenance.execute(processing.deferrals()::releaseAll);
    }
    new FinalMaintenance(maintenance, processing.pendingWrites(), heartbeat).run(limit);
  }

  private static void every(
      ScheduledExecutorService timer, Runnable task, Duration initialDelay, Duration pause) {
    timer.scheduleWithFixedDelay(
        task, initialDelay.toMillis(), pause.toMillis(), TimeUnit.MILLISECONDS);
  }

  /**
   * Parks groups that have waited too long for a missing message. Writes nothing unless a group is
   * waiting.
   */
  private void parkOverdueGaps() {
    if (counts.groups().containsKey(GroupState.WAITING) && !isOutage.getAsBoolean()) {
      processing.gapTimeout().confirmReceiving();
      processing.gapTimeout().parkOverdue();
    }
  }

  private void countGroups() {
    counts = GroupCounts.read(database.reading(), consumerGroup);
    groupMetrics.update(counts);
    slowestHeld =
        LongestBlockedGroup.read(database.reading(), consumerGroup, HeadOfLine.MAX_GROUPS);
  }
}
