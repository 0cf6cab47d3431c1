package dev.lanekeeper.engine.internal.runtime;

import dev.lanekeeper.common.broker.NameServers;
import dev.lanekeeper.engine.internal.backlog.OffsetReset;
import dev.lanekeeper.engine.internal.lane.LaneScheduler;
import dev.lanekeeper.engine.internal.message.ErrorText;
import dev.lanekeeper.engine.internal.operate.AutomaticRewind;
import dev.lanekeeper.engine.internal.process.failure.FailureClassifier;
import dev.lanekeeper.engine.internal.process.failure.UnusableTablesException;
import dev.lanekeeper.engine.internal.restore.LossGuard;
import dev.lanekeeper.engine.internal.restore.LossSettings;
import dev.lanekeeper.engine.internal.restore.LossWatch;
import dev.lanekeeper.engine.internal.restore.OnLostCommits;
import dev.lanekeeper.engine.internal.telemetry.LossMonitor;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jdbi.v3.core.Jdbi;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Creates the components that detect and repair lost commits, such as after a database restore, and
 * runs them in a dedicated thread.
 */
final class LossTask {

  private static final Logger log = LoggerFactory.getLogger(LossTask.class);

  private static final Duration REWIND_INTERVAL = Duration.ofSeconds(1);

  /**
   * How long a stopping worker waits for its final checkpoints to be written. A checkpoint is the
   * queue offset below which the database has the results of all messages. The wait is short,
   * because the next worker can write them too.
   */
  private static final Duration MAX_STOP_TIME = Duration.ofSeconds(1);

  private final ScheduledExecutorService thread;
  private final LossGuard guard;
  private final LossWatch watch;
  private final Optional<AutomaticRewind> rewind;
  private final BooleanSupplier isPaused;

  LossTask(
      Threads threads,
      Jdbi jdbi,
      LossSettings settings,
      OnLostCommits policy,
      Optional<NameServers> nameServers,
      LaneScheduler lanes,
      BooleanSupplier isPaused,
      MeterRegistry registry) {
    this.thread = threads.scheduler("checkpoints", 1);
    LossMonitor monitor = new LossMonitor(registry, policy);
    this.isPaused = isPaused;
    this.guard = new LossGuard(settings, System::nanoTime);
    this.watch =
        new LossWatch(
            jdbi,
            guard,
            () -> lanes.isHalted() && lanes.lanes() == 0,
            () -> nameServers.map(servers -> firstOffsets(servers, settings)).orElse(Map.of()),
            monitor,
            System::nanoTime);
    this.rewind =
        nameServers
            .filter(servers -> policy == OnLostCommits.REWIND)
            .map(
                servers ->
                    new AutomaticRewind(
                        jdbi, servers, settings.topic(), settings.consumerGroup(), monitor));
  }

  private static Map<String, Long> firstOffsets(NameServers servers, LossSettings settings) {
    try {
      return new OffsetReset(servers, settings.topic(), settings.consumerGroup()).firstOffsets();
    } catch (IOException | RuntimeException unavailable) {
      log.debug("cannot read whether the broker still has the missing messages", unavailable);
      return Map.of();
    }
  }

  LossGuard guard() {
    return guard;
  }

  /** Checks the database for lost commits, and schedules the periodic checks and repairs. */
  void start(Consumer<Throwable> onFatal) {
    watch.start();
    every(LossWatch.POLL_INTERVAL, watch, onFatal);
    every(
        REWIND_INTERVAL,
        () -> rewind.filter(task -> guard.isBlocked()).ifPresent(Runnable::run),
        onFatal);
  }

  /**
   * Schedules a task with a fixed delay. Unlike a {@link MaintenanceTask}, the task also runs while
   * the database's circuit breaker is open. Lost commits pause the consumer group, and the breaker
   * can stay open until that pause ends.
   */
  // The future need not be checked, because the scheduled task reports its own failures.
  @SuppressWarnings("FutureReturnValueIgnored")
  private void every(Duration interval, Runnable task, Consumer<Throwable> onFatal) {
    thread.scheduleWithFixedDelay(
        () -> {
          try {
            task.run();
          } catch (RuntimeException failure) {
            boolean isExpected =
                isPaused.getAsBoolean()
                    || new FailureClassifier().classify(UnusableTablesException.explain(failure))
                        == FailureClassifier.Kind.ENVIRONMENT;
            log.atLevel(isExpected ? Level.DEBUG : Level.WARN)
                .log("cannot check for lost commits; retrying: {}", ErrorText.brief(failure));
          } catch (Error failure) {
            onFatal.accept(failure);
            throw failure;
          }
        },
        interval.toMillis(),
        interval.toMillis(),
        TimeUnit.MILLISECONDS);
  }

  /** Writes the last checkpoints and ends the thread. */
  void stop(Duration timeout) throws InterruptedException {
    try {
      thread
          .submit(watch::finish)
          .get(Math.min(timeout.toNanos(), MAX_STOP_TIME.toNanos()), TimeUnit.NANOSECONDS);
    } catch (ExecutionException | TimeoutException failure) {
      log.debug("the last checkpoints were not written", failure);
    } finally {
      thread.shutdown();
    }
  }
}
