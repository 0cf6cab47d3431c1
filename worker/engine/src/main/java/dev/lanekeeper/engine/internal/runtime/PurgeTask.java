package dev.lanekeeper.engine.internal.runtime;

import dev.lanekeeper.common.output.CountText;
import dev.lanekeeper.engine.internal.receive.CircuitBreaker;
import dev.lanekeeper.engine.internal.store.retention.Purge;
import dev.lanekeeper.engine.internal.store.retention.PurgeResult;
import dev.lanekeeper.engine.internal.telemetry.PurgeMetrics;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes old rows, one batch for each call, so that other maintenance can use the thread in
 * between. Looks for more rows once a minute. Called by one thread.
 */
final class PurgeTask implements Runnable {
  private static final Logger log = LoggerFactory.getLogger(PurgeTask.class);

  /**
   * The pause between two batches, so that the database has capacity left for processing messages.
   */
  static final Duration BATCH_INTERVAL = Duration.ofMillis(100);

  private static final Duration IDLE_INTERVAL = Duration.ofMinutes(1);

  private final Purge purge;
  private final PurgeMetrics metrics;
  private final LongSupplier nanoTime;
  private final MaintenanceTask batch;
  private long nextAt;
  private long inboxRows;
  private long groups;
  private long effects;

  /**
   * @param nanoTime a monotonic clock, in nanoseconds
   * @param circuitBreaker the circuit breaker for database failures; nothing is deleted while it is
   *     open
   */
  PurgeTask(
      Purge purge,
      PurgeMetrics metrics,
      LongSupplier nanoTime,
      CircuitBreaker circuitBreaker,
      Consumer<Throwable> onFatal) {
    this.purge = purge;
    this.metrics = metrics;
    this.nanoTime = nanoTime;
    this.batch =
        new MaintenanceTask("old rows", List.of(this::removeBatch), circuitBreaker, onFatal);
    this.nextAt = nanoTime.getAsLong();
  }

  @Override
  public void run() {
    if (nanoTime.getAsLong() - nextAt < 0) {
      return;
    }
    nextAt = nanoTime.getAsLong() + IDLE_INTERVAL.toNanos();
    batch.run();
  }

  private void removeBatch() {
    PurgeResult purged = purge.next();
    metrics.count(purged);
    if (purged.moreMayFollow()) {
      if (inboxRows + groups + effects == 0) {
        log.info("removing records that are older than their retention");
      }
      inboxRows += purged.inboxRows();
      groups += purged.groups();
      effects += purged.effects();
      nextAt = nanoTime.getAsLong();
    } else if (inboxRows + groups + effects > 0) {
      log.info(
          "removed {}, {} and {}",
          CountText.of(inboxRows, "inbox row"),
          CountText.of(groups, "ended message group"),
          CountText.of(effects, "effect record"));
      inboxRows = 0;
      groups = 0;
      effects = 0;
    }
  }
}
