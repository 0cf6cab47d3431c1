package dev.lanekeeper.common.broker;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;

/**
 * Finds out whether the processors of the machine or container are saturated. Measures only when it
 * is asked, and at most once a second. Thread-safe.
 */
public final class ProcessorLoad {
  private static final double SATURATION = 0.85;
  private static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(1);

  private final DoubleSupplier load;
  private final LongSupplier nanoTime;
  private long nextSample;
  private boolean isSaturated;

  /** Creates an instance that reads the load, from 0 to 1, from the given function. */
  ProcessorLoad(DoubleSupplier load, LongSupplier nanoTime) {
    this.load = load;
    this.nanoTime = nanoTime;
    this.nextSample = nanoTime.getAsLong();
  }

  /** Returns the load of this system. It is never saturated if the runtime cannot measure it. */
  public static ProcessorLoad ofSystem(LongSupplier nanoTime) {
    return new ProcessorLoad(ProcessorLoad::systemLoad, nanoTime);
  }

  private static double systemLoad() {
    try {
      return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getCpuLoad();
    } catch (RuntimeException | LinkageError | InternalError unavailable) {
      // A reduced runtime lacks jdk.management, and some JDKs cannot read newer control groups.
      return 0;
    }
  }

  /** Returns whether nearly all processor time was used before the last sample. */
  public synchronized boolean isSaturated() {
    long now = nanoTime.getAsLong();
    if (now - nextSample >= 0) {
      nextSample = now + SAMPLE_INTERVAL.toNanos();
      isSaturated = load.getAsDouble() >= SATURATION;
    }
    return isSaturated;
  }
}
