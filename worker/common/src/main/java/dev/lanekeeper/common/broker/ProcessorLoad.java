package dev.lanekeeper.common.broker;

import dev.lanekeeper.common.broker.ProcessorCounters.Usage;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/**
 * Finds out whether the processors of the machine or container are saturated. Measures only when it
 * is asked, and at most once a second. Thread-safe.
 */
public final class ProcessorLoad {
  /** The sampler that all consumers share, as they share the processors. */
  public static final ProcessorLoad SYSTEM =
      new ProcessorLoad(new ProcessorCounters(Path.of("/")), System::nanoTime);

  private static final double SATURATION = 0.85;
  private static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(1);

  private final ProcessorCounters counters;
  private final LongSupplier nanoTime;
  private long sampledAt;
  private List<Usage> sample;
  private boolean isSaturated;

  ProcessorLoad(ProcessorCounters counters, LongSupplier nanoTime) {
    this.counters = counters;
    this.nanoTime = nanoTime;
    this.sampledAt = nanoTime.getAsLong();
    this.sample = counters.read(sampledAt);
  }

  /** Returns whether nearly all processor time was used between the last two samples. */
  public synchronized boolean isSaturated() {
    long now = nanoTime.getAsLong();
    if (now - sampledAt >= SAMPLE_INTERVAL.toNanos()) {
      List<Usage> earlier = sample;
      sample = counters.read(now);
      sampledAt = now;
      isSaturated =
          IntStream.range(0, sample.size())
              .anyMatch(i -> sample.get(i).shareSince(earlier.get(i)) >= SATURATION);
    }
    return isSaturated;
  }
}
