package dev.lanekeeper.core.telemetry;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;

/**
 * Counters by key. All are registered up front, so that each is exported as zero before its first
 * event. Thread-safe.
 */
final class Counters<K> {
  private final Map<K, Counter> counters = new LinkedHashMap<>();

  private Counters(Collection<K> keys, Function<K, Counter> register) {
    keys.forEach(key -> counters.put(key, register.apply(key)));
  }

  /** Returns the counters of metrics without labels. */
  static Counters<Metric> of(MeterRegistry registry, Metric... metrics) {
    return new Counters<>(List.of(metrics), metric -> metric.counter(registry));
  }

  /** Returns a counter for each value of a metric's only label. */
  static <K> Counters<K> of(
      MeterRegistry registry, Metric metric, Collection<K> values, Function<K, String> label) {
    return new Counters<>(values, value -> metric.counter(registry, label.apply(value)));
  }

  /** Returns a counter for each constant, whose name in lower case is the label. */
  static <K extends Enum<K>> Counters<K> of(MeterRegistry registry, Metric metric, Class<K> type) {
    return of(
        registry, metric, EnumSet.allOf(type), value -> value.name().toLowerCase(Locale.ROOT));
  }

  static Counters<Boolean> of(
      MeterRegistry registry, Metric metric, String ifTrue, String ifFalse) {
    return of(registry, metric, List.of(true, false), value -> value ? ifTrue : ifFalse);
  }

  void count(K key) {
    count(key, 1);
  }

  /** Adds to a counter. Ignores keys that were not registered. */
  void count(K key, long amount) {
    Counter counter = counters.get(key);
    if (counter != null) {
      counter.increment((double) amount);
    }
  }

  /** Returns the current counts. */
  Map<K, Long> counts() {
    Map<K, Long> counts = new LinkedHashMap<>();
    counters.forEach((value, counter) -> counts.put(value, (long) counter.count()));
    return counts;
  }
}
