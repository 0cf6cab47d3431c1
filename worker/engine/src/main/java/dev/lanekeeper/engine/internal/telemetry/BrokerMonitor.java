package dev.lanekeeper.engine.internal.telemetry;

import dev.lanekeeper.engine.internal.store.consumer.BrokerWatch;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Logs and counts the brokers that have served a topic but are now missing from its route.
 * Thread-safe.
 */
public final class BrokerMonitor implements BrokerWatch.Listener {
  private final AtomicInteger missing = new AtomicInteger();
  private final String topic;

  public BrokerMonitor(MeterRegistry registry, String topic) {
    this.topic = topic;
    Metric.BROKERS_MISSING.gauge(registry, missing::get);
  }

  @Override
  public void missing(String broker) {
    missing.incrementAndGet();
    LogEvent.BROKER_MISSING
        .line()
        .addKeyValue("broker", broker)
        .log(
            "broker {} of topic {} is missing. Its messages wait until it returns, and newer messages of"
                + " their groups can overtake them: see ops/README.md#a-broker-is-missing",
            broker,
            topic);
  }

  @Override
  public void returned(String broker) {
    missing.decrementAndGet();
    LogEvent.BROKER_RETURNED
        .line()
        .addKeyValue("broker", broker)
        .log("broker {} of topic {} has returned", broker, topic);
  }

  @Override
  public void retired(String broker) {
    missing.decrementAndGet();
    LogEvent.BROKER_RETIRED
        .line()
        .addKeyValue("broker", broker)
        .log("an operator has retired broker {} of topic {}", broker, topic);
  }
}
