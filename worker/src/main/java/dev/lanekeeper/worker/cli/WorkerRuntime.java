package dev.lanekeeper.worker.cli;

import dev.lanekeeper.program.ExitCode;
import dev.lanekeeper.program.output.DurationText;
import dev.lanekeeper.worker.config.DrainTime;
import dev.lanekeeper.worker.config.LifeOptions;
import dev.lanekeeper.worker.observe.HeadOfLine;
import dev.lanekeeper.worker.observe.HttpEndpoints;
import dev.lanekeeper.worker.observe.LogEvent;
import dev.lanekeeper.worker.observe.Summary;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a worker, and stops its parts in a safe order: readiness, receiving, lanes, client,
 * maintenance, database, HTTP port. It closes the caller's database itself, so that the port stays
 * open until the end.
 */
final class WorkerRuntime {
  private static final Logger log = LoggerFactory.getLogger(WorkerRuntime.class);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  private final WorkerParts parts;
  private final LifeOptions life;
  private final DrainTime drainTime;

  /**
   * @param drainTime how long its stop may take
   */
  WorkerRuntime(WorkerParts parts, LifeOptions life, DrainTime drainTime) {
    this.parts = parts;
    this.life = life;
    this.drainTime = drainTime;
  }

  Summary summary() {
    return parts.metrics.summary();
  }

  /** Runs the worker to its end. */
  ExitCode run() throws InterruptedException {
    parts.stopSignal.install();
    try (HttpEndpoints http =
        HttpEndpoints.open(
            life.httpHost(),
            life.httpPort(),
            parts.registry::scrape,
            parts.health,
            this::slowest)) {
      parts.loss.start(parts.stopSignal::fail);
      parts.pause.run();
      parts.processing.heldMessages().regroupParkedQueues();
      parts.heartbeat.run();
      if (parts.pause.isPaused()) {
        parts.lanes.pause();
      }
      parts.processing.deferrals().refresh();
      parts.receiver.start();
      parts.health.receiving();
      parts.metrics.receivingBegins();
      LogEvent.RECEIVING
          .line()
          .log("receiving: {}; metrics at {}/metrics", parts.description, http.url());
      parts.tasks.start(parts.handlerLimits, parts.recovery, parts.purge, parts.backlog);
      parts.order.start(parts.settling, parts.stopSignal::fail);
      awaitEnd();
      ExitCode exitCode = stop();
      log.info("the database is closed; closing the port {}", http.port());
      return exitCode;
    }
  }

  /** Returns the groups that have waited longest, in lanes or with held messages. */
  private HeadOfLine slowest() {
    return HeadOfLine.of(
        parts.lanes.slowest(HeadOfLine.SHOWN),
        parts.tasks.slowestHeld(),
        parts.processing.deferrals().backlog().groups());
  }

  private void awaitEnd() throws InterruptedException {
    Optional<Duration> untilIdle = life.untilIdle();
    while (!parts.stopSignal.await(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
      parts.lanes.lanes(); // Blocks if the lanes are deadlocked, so that /livez fails.
      parts.health.beat();
      parts.health.setNeedsRestart(parts.processing.watchdog().hasLostTooManyThreads());
      if (untilIdle.isPresent()
          && parts.lanes.lanes() == 0
          && parts.receiver.isReceiving()
          && parts.order.isIdle()
          && parts.processing.deferrals().isEmpty()
          && parts.idleTimer.isIdleFor(untilIdle.get())
          && parts.health.isTakingMessages()
          && parts.metrics.sinceDelivery() > untilIdle.get().toNanos()) {
        LogEvent.STOPPING
            .line()
            .log("no message for {}: stopping", DurationText.of(untilIdle.get()));
        return;
      }
    }
  }

  /** Stops the worker. Each step gets the remaining time, minus a reserve for later steps. */
  private ExitCode stop() throws InterruptedException {
    parts.health.stopping();
    Deadline deadline = Deadline.after(drainTime.total(), System::nanoTime);
    Duration half = drainTime.disconnectTimeout().dividedBy(2);
    parts.receiver.stopReceiving();
    parts.lanes.stop();
    parts.tasks.stopRedrives();
    boolean drained = parts.receiver.close(drainTime.work(), half);
    drained =
        parts.lanes.awaitIdle(drained ? deadline.remainingMinus(half) : Duration.ZERO) && drained;
    log.info("disconnected from the broker; closing the database");
    drained = parts.order.stop(deadline.remainingMinus(half.dividedBy(2)).dividedBy(2)) && drained;
    parts.loss.stop(deadline.remainingMinus(half.dividedBy(2)).dividedBy(2));
    parts.tasks.stop(deadline.remainingMinus(half.dividedBy(2)));
    parts.timer.shutdownNow();
    new DatabaseShutdown(parts.database).close(drained, deadline.remainingMinus(Duration.ZERO));
    if (parts.stopSignal.hasFailed()) {
      return ExitCode.SOFTWARE;
    }
    if (!drained) {
      LogEvent.CUT_OFF
          .line()
          .log(
              "some messages were not finished within --drain-timeout ({}): they are rolled back,"
                  + " and delivered again",
              DurationText.of(drainTime.total()));
      return ExitCode.TEMPORARY;
    }
    return ExitCode.OK;
  }
}
