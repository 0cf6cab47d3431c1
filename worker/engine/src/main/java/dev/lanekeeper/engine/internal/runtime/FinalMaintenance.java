package dev.lanekeeper.engine.internal.runtime;

import dev.lanekeeper.common.output.CountText;
import dev.lanekeeper.engine.internal.process.PendingWrites;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finishes the database work of a stopping worker: waits for running maintenance tasks, runs the
 * database writes that still await a retry, and records that the worker has stopped cleanly. Not
 * reusable.
 */
final class FinalMaintenance {
  private static final Logger log = LoggerFactory.getLogger(FinalMaintenance.class);

  private final ExecutorService maintenance;
  private final PendingWrites pendingWrites;
  private final Heartbeat heartbeat;

  /**
   * @param maintenance the executor of the maintenance tasks, which this class shuts down
   */
  FinalMaintenance(ExecutorService maintenance, PendingWrites pendingWrites, Heartbeat heartbeat) {
    this.maintenance = maintenance;
    this.pendingWrites = pendingWrites;
    this.heartbeat = heartbeat;
  }

  /**
   * Finishes the remaining work.
   *
   * @param limit the time after which the work is interrupted and rolls back
   */
  void run(Duration limit) throws InterruptedException {
    Future<?> completion = maintenance.submit(this::finish);
    maintenance.shutdown();
    String reason = "a message group is busy";
    try {
      completion.get(limit.toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException timeout) {
      reason = "no answer in time";
    } catch (ExecutionException failure) {
      reason = String.valueOf(failure.getCause()).lines().findFirst().orElse("");
    }
    maintenance.shutdownNow();
    if (pendingWrites.size() > 0) {
      log.warn(
          "could not remove {} from the database; each still counts, although no handler ran: {}",
          CountText.of(pendingWrites.size(), "attempt"),
          reason);
    }
  }

  private void finish() {
    pendingWrites.flush();
    heartbeat.end();
  }
}
