package dev.lanekeeper.engine.internal.runtime;

import dev.lanekeeper.core.telemetry.Metric;
import dev.lanekeeper.outbox.OutboxBacklog;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.function.Supplier;

/** The metrics of the outbox, over all its topics. Thread-safe. */
public final class OutboxGauges implements AutoCloseable {
  private final MeterRegistry registry;
  private final List<Gauge> gauges;

  /** Registers the gauges. The supplier must not block. */
  public OutboxGauges(MeterRegistry registry, Supplier<List<OutboxBacklog>> topics) {
    this.registry = registry;
    this.gauges =
        List.of(
            Metric.OUTBOX_UNSENT.gauge(
                registry, () -> topics.get().stream().mapToLong(OutboxBacklog::unsent).sum()),
            Metric.OUTBOX_OLDEST.gauge(
                registry,
                () ->
                    topics.get().stream()
                        .mapToLong(topic -> topic.oldestAge().toSeconds())
                        .max()
                        .orElse(0)),
            Metric.OUTBOX_FAILED_SENDS.gauge(
                registry, () -> topics.get().stream().mapToLong(OutboxBacklog::failedSends).sum()));
  }

  /** Removes the gauges, so that a restarted engine can register new ones. */
  @Override
  public void close() {
    gauges.forEach(registry::remove);
  }
}
