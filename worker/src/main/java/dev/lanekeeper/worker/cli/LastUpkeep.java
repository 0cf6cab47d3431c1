package dev.lanekeeper.worker.cli;

import dev.lanekeeper.program.output.CountText;
import dev.lanekeeper.worker.process.PendingWrites;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What is still to be done in the database once a worker that stops has nothing in work: the upkeep
 * that runs ends its transaction by itself, and attempts that an outage has left in the database
 * are taken off, since nobody would come to it later. Used once.
 */
final class LastUpkeep {
  private static final Logger log = LoggerFactory.getLogger(LastUpkeep.class);

  private final ExecutorService upkeep;
  private final PendingWrites pendingWrites;
  private final Heartbeat heartbeat;

  /**
   * @param upkeep what runs upkeep; ended here
   */
  LastUpkeep(ExecutorService upkeep, PendingWrites pendingWrites, Heartbeat heartbeat) {
    this.upkeep = upkeep;
    this.pendingWrites = pendingWrites;
    this.heartbeat = heartbeat;
  }

  /**
   * Does it.
   *
   * @param limit how long it may take; then it is interrupted, and rolls back
   */
  void run(Duration limit) throws InterruptedException {
    Future<?> settled = upkeep.submit(this::finish);
    upkeep.shutdown();
    String reason = "a message group is busy";
    try {
      settled.get(limit.toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException late) {
      reason = "no answer in time";
    } catch (ExecutionException away) {
      reason = String.valueOf(away.getCause()).lines().findFirst().orElse("");
    }
    upkeep.shutdownNow();
    if (pendingWrites.size() > 0) {
      log.warn(
          "{} counted although no handler ran, because the database did not remove them: {}",
          CountText.of(pendingWrites.size(), "attempt"),
          reason);
    }
  }

  private void finish() {
    pendingWrites.flush();
    heartbeat.end();
  }
}
