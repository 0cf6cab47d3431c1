package dev.lanekeeper.worker.cli;

import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.worker.backlog.BacklogWatch;
import dev.lanekeeper.worker.lane.LaneScheduler;
import dev.lanekeeper.worker.observe.GroupMetrics;
import dev.lanekeeper.worker.observe.HeadOfLine;
import dev.lanekeeper.worker.operate.GroupCounts;
import dev.lanekeeper.worker.operate.SlowestHeld;
import dev.lanekeeper.worker.process.Processing;
import dev.lanekeeper.worker.receive.CircuitBreaker;
import dev.lanekeeper.worker.receive.PauseWatch;
import dev.lanekeeper.worker.receive.Recovery;
import dev.lanekeeper.worker.store.GroupState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * What a worker does from time to time beside its messages: upkeep of held messages and gaps,
 * removal of what is old, recovery from outages, a look at the backlog. Upkeep and removal share a
 * thread, and so a connection; recovery has one of its own, since it goes on when they wait.
 */
final class RegularTasks {

  private static final Duration PAUSE = Duration.ofSeconds(2);
  private static final Duration GLANCE = Duration.ofMillis(100);
  private static final Duration SECOND = Duration.ofSeconds(1);

  private final Database database;
  private final String consumerGroup;
  private final Processing processing;
  private final BooleanSupplier isOutage;
  private final GroupMetrics groupMetrics;
  private final PauseWatch pause;
  private final Heartbeat heartbeat;
  private final RequestTasks requests;
  private final Upkeep tasks;
  private final ScheduledExecutorService upkeep = Threads.upkeep();
  private final ScheduledExecutorService pauseTimer = Threads.pause();
  private final ScheduledExecutorService recoveryTimer = Threads.recovery();
  private final ScheduledExecutorService backlogTimer = Threads.backlog();
  private volatile List<SlowestHeld> slowestHeld = List.of();
  private volatile boolean areGroupsWaiting;

  /**
   * @param isOutage whether nothing can be received or settled at present
   * @param settling is told when the database is away; while it is open, nothing is done
   */
  RegularTasks(
      Database database,
      String consumerGroup,
      Processing processing,
      LaneScheduler lanes,
      PauseWatch pause,
      Heartbeat heartbeat,
      BooleanSupplier isOutage,
      GroupMetrics groupMetrics,
      RequestTasks requests,
      CircuitBreaker settling,
      Consumer<Throwable> onFatal) {
    this.database = database;
    this.consumerGroup = consumerGroup;
    this.processing = processing;
    this.pause = pause;
    this.heartbeat = heartbeat;
    this.isOutage = isOutage;
    this.groupMetrics = groupMetrics;
    this.requests = requests;
    this.tasks =
        new Upkeep(
            "held messages and gaps",
            List.of(
                processing.gapTimeout()::resumeClosedGaps,
                () -> processing.heldMessages().groupsToDrain().forEach(lanes::drain),
                this::parkOverdueGaps,
                processing.pendingWrites()::flush,
                this::countGroups),
            settling,
            onFatal);
  }

  /** Begins with them. */
  void start(Recovery recovery, Optional<PurgeTask> purge, Optional<BacklogWatch> backlog) {
    every(pauseTimer, this::lookForPause, SECOND, SECOND);
    every(upkeep, heartbeat, SECOND, SECOND);
    requests.start();
    every(upkeep, unlessPaused(tasks), PAUSE, PAUSE);
    every(recoveryTimer, recovery, GLANCE, GLANCE);
    purge.ifPresent(task -> every(upkeep, unlessPaused(task), PurgeTask.PAUSE, PurgeTask.PAUSE));
    backlog.ifPresent(watch -> every(backlogTimer, watch, Duration.ZERO, BacklogWatch.PAUSE));
  }

  /** A paused worker leaves the database alone, so that it can be stopped, renamed or restored. */
  private void lookForPause() {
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
      if (!pause.isPaused()) {
        task.run();
      }
    };
  }

  /** The groups whose held messages wait longest, as last seen. */
  List<SlowestHeld> slowestHeld() {
    return slowestHeld;
  }

  /** Begins no further message of a parked group. */
  void stopRedrives() {
    requests.stop();
  }

  /**
   * Ends them, and does what is still to be done in the database.
   *
   * @param limit how long that may take
   */
  void stop(Duration limit) throws InterruptedException {
    requests.close(limit.dividedBy(2));
    pauseTimer.shutdownNow();
    recoveryTimer.shutdownNow();
    backlogTimer.shutdownNow();
    new LastUpkeep(upkeep, processing.pendingWrites(), heartbeat).run(limit);
  }

  private static void every(
      ScheduledExecutorService timer, Runnable task, Duration first, Duration pause) {
    timer.scheduleWithFixedDelay(task, first.toMillis(), pause.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Without a waiting group nothing is written. */
  private void parkOverdueGaps() {
    if (areGroupsWaiting && !isOutage.getAsBoolean()) {
      processing.gapTimeout().confirmReceiving();
      processing.gapTimeout().parkOverdue();
    }
  }

  private void countGroups() {
    GroupCounts counts = GroupCounts.read(database.reading(), consumerGroup);
    areGroupsWaiting = counts.groups().containsKey(GroupState.WAITING);
    groupMetrics.show(counts);
    slowestHeld = SlowestHeld.read(database.reading(), consumerGroup, HeadOfLine.SHOWN);
  }
}
