package dev.lanekeeper.engine.internal.telemetry;

import dev.lanekeeper.engine.internal.backlog.BlockedQueues;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Registers the gauges of the broker's backlog. An unknown value is NaN, never 0. */
public final class BacklogMetrics {
  private BacklogMetrics() {}

  public static void registerGauges(
      MeterRegistry registry,
      BlockedQueues queues,
      Supplier<OptionalLong> retryBacklog,
      BooleanSupplier isBrokerMissing,
      String consumerGroup,
      String topic) {
    BooleanSupplier isComplete = () -> queues.hasReading() && !isBrokerMissing.getAsBoolean();
    LongSupplier retries = () -> retryBacklog.get().orElse(0);
    Metric.BACKLOG.gauge(
        registry,
        ifKnown(isComplete, () -> queues.backlog() + retries.getAsLong()),
        consumerGroup,
        topic);
    Metric.BACKLOG_RETRY.gauge(
        registry,
        ifKnown(() -> retryBacklog.get().isPresent(), retries::getAsLong),
        consumerGroup,
        topic);
    Metric.BACKLOG_OLDEST.gauge(
        registry, ifKnown(queues::hasReading, () -> oldest(queues)), consumerGroup, topic);
    Metric.QUEUES_BLOCKED.gauge(
        registry, ifKnown(queues::hasReading, queues::blocked), consumerGroup, topic);
  }

  private static Supplier<Number> ifKnown(BooleanSupplier isKnown, Supplier<Number> value) {
    return () -> isKnown.getAsBoolean() ? value.get() : Double.NaN;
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
