package dev.lanekeeper.worker.observe;

import io.micrometer.core.instrument.MeterRegistry;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Reports that the database was restored from a backup while the worker was running. Thread-safe.
 */
public final class RestoredDatabase implements Consumer<Optional<Instant>> {
  private volatile boolean restored;

  public RestoredDatabase(MeterRegistry registry) {
    Metric.DATABASE_RESTORED.gauge(registry, () -> restored ? 1 : 0);
  }

  /** Clears the alert after an operator has repaired the database. */
  void repaired() {
    restored = false;
  }

  @Override
  public void accept(Optional<Instant> lastHeartbeat) {
    restored = true;
    LogEvent.DATABASE_RESTORED
        .line()
        .log(
            "the database was restored from a backup{}. Messages that were processed since then are"
                + " missing. Run 'worker.jar pause', then 'worker.jar rewind --to-restore'",
            lastHeartbeat.map(time -> ", which ends at about " + time).orElse(""));
  }
}
