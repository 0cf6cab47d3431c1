package dev.lanekeeper.testing;

import dev.lanekeeper.common.settings.Spelling;
import dev.lanekeeper.core.config.Mode;
import dev.lanekeeper.core.config.OnLostCommits;
import dev.lanekeeper.core.telemetry.Activity;
import dev.lanekeeper.core.telemetry.BrokerEvents;
import dev.lanekeeper.core.telemetry.ConsumerEvents;
import dev.lanekeeper.core.telemetry.ProcessEvents;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.function.LongSupplier;

/** Creates the observers of a worker. */
public final class TestEvents {
  private TestEvents() {}

  public static ProcessEvents process(MeterRegistry registry) {
    return new ProcessEvents(registry, Spelling.COMMAND_LINE, new Activity(System::nanoTime));
  }

  public static BrokerEvents broker(MeterRegistry registry, LongSupplier nanoTime) {
    return broker(registry, "test", nanoTime);
  }

  public static BrokerEvents broker(MeterRegistry registry, String topic, LongSupplier nanoTime) {
    return new BrokerEvents(registry, topic, new Activity(nanoTime), nanoTime);
  }

  public static ConsumerEvents consumer(MeterRegistry registry) {
    return new ConsumerEvents(
        registry, "test", "tests", OnLostCommits.PAUSE, Mode.SIMPLE, System::nanoTime);
  }
}
