package dev.lanekeeper.worker.observe;

import dev.lanekeeper.worker.backlog.BlockedQueues;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.function.LongSupplier;

/** Registers the gauges of the broker's backlog. */
public final class BacklogMetrics {
  private BacklogMetrics() {}

  public static void show(
      MeterRegistry registry,
      BlockedQueues queues,
      LongSupplier retryBacklog,
      String consumerGroup,
      String topic) {
    Metric.BACKLOG.gauge(
        registry, () -> queues.backlog() + retryBacklog.getAsLong(), consumerGroup, topic);
    Metric.BACKLOG_RETRY.gauge(registry, retryBacklog::getAsLong, consumerGroup, topic);
    Metric.BACKLOG_OLDEST.gauge(registry, () -> oldest(queues), consumerGroup, topic);
    Metric.QUEUES_BLOCKED.gauge(registry, queues::blocked, consumerGroup, topic);
  }

  /**
   * Returns the oldest message's age in seconds, which keeps growing while brokers are unreachable.
   */
  private static double oldest(BlockedQueues queues) {
    return queues
        .oldest()
        .map(bornAt -> Math.max(0, Duration.between(bornAt, Instant.now()).toMillis() / 1000.0))
        .orElse(0.0);
  }
}
