package dev.lanekeeper.engine.internal.telemetry;

import dev.lanekeeper.engine.internal.store.retention.PurgeResult;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;

/** Counts the rows deleted by retention. Thread-safe. */
public final class PurgeMetrics {
  private final Counter inboxRows;
  private final Counter groups;
  private final Counter effects;

  public PurgeMetrics(MeterRegistry registry) {
    this.inboxRows = Metric.INBOX_PURGED.counter(registry);
    this.groups = Metric.GROUPS_PURGED.counter(registry);
    this.effects = Metric.EFFECTS_PURGED.counter(registry);
  }

  /** Adds the rows that one batch has deleted to the counters. */
  public void count(PurgeResult purged) {
    inboxRows.increment(purged.inboxRows());
    groups.increment(purged.groups());
    effects.increment(purged.effects());
  }
}
