package dev.lanekeeper.core.consumer;

import dev.lanekeeper.core.config.CoreSettings;
import dev.lanekeeper.core.gate.Gate;
import dev.lanekeeper.core.gate.Hindrance;
import dev.lanekeeper.core.process.failure.CircuitBreaker;
import dev.lanekeeper.core.process.failure.CircuitBreaker.Side;
import dev.lanekeeper.core.settings.ConsumerSettings;
import dev.lanekeeper.core.telemetry.Activity;
import dev.lanekeeper.core.telemetry.BrokerEvents;
import dev.lanekeeper.core.telemetry.ConsumerEvents;
import dev.lanekeeper.core.telemetry.Health;
import dev.lanekeeper.core.telemetry.Metric;
import dev.lanekeeper.core.telemetry.OutageLog;
import dev.lanekeeper.core.telemetry.ProcessEvents;
import dev.lanekeeper.core.telemetry.SharingAdvice;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Creates the metrics, logs and circuit breakers of a consumer. Each part gets only those to which
 * it reports. Thread-safe.
 */
final class Monitoring {
  final Activity activity;
  final Health health;
  final OutageLog outages = new OutageLog();
  final MeterRegistry registry;
  final SharingAdvice advice;
  final ProcessEvents processEvents;
  final ConsumerEvents consumerEvents;
  final BrokerEvents brokerEvents;
  final CircuitBreaker processingBreaker;
  final CircuitBreaker receiveBreaker;

  Monitoring(
      ConsumerDefinition consumer, MeterRegistry registry, Gate gate, LongSupplier nanoTime) {
    ConsumerSettings settings = consumer.settings();
    Duration threshold = settings.get(CoreSettings.OUTAGE_THRESHOLD);
    this.registry = registry;
    this.activity = new Activity(nanoTime);
    this.health = new Health(gate, nanoTime);
    this.advice = new SharingAdvice(consumer.spelling(), nanoTime);
    this.processEvents = new ProcessEvents(registry, consumer.spelling(), activity);
    this.consumerEvents =
        new ConsumerEvents(
            registry,
            consumer.topic(),
            consumer.consumerGroup(),
            settings.onLostCommits(),
            settings.mode(),
            nanoTime);
    this.brokerEvents = new BrokerEvents(registry, consumer.topic(), activity, nanoTime);
    this.processingBreaker = new CircuitBreaker(Side.SETTLING, gate, threshold, nanoTime, outages);
    this.receiveBreaker = new CircuitBreaker(Side.RECEIVING, gate, threshold, nanoTime, outages);
    Metric.PAUSED.gauge(registry, () -> gate.state().isPaused() ? 1 : 0);
    Metric.FAILING.gauge(registry, () -> gate.has(Hindrance.FAILING) ? 1 : 0);
    for (Side side : Side.values()) {
      OutageLog.registerGauge(registry, side, () -> gate.state().reports(side.outage()));
    }
  }
}
