package dev.lanekeeper.engine.internal.telemetry;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;

/** The counters of a metric with a single label, one for each value of that label. Thread-safe. */
final class Counters<K extends Enum<K>> {
  private final Map<K, Counter> counters = new LinkedHashMap<>();

  /** Registers all counters up front, so that each is exported as zero before its first event. */
  Counters(MeterRegistry registry, Metric metric, Collection<K> values, Function<K, String> label) {
    values.forEach(value -> counters.put(value, metric.counter(registry, label.apply(value))));
  }

  /** Increments the counter for a label value. Ignores values that were not registered. */
  void count(K value) {
    Counter counter = counters.get(value);
    if (counter != null) {
      counter.increment();
    }
  }

  /** Returns the current counts. */
  Map<K, Long> counts() {
    Map<K, Long> counts = new LinkedHashMap<>();
    counters.forEach((value, counter) -> counts.put(value, (long) counter.count()));
    return counts;
  }
}
