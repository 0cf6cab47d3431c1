package dev.lanekeeper.benchmark.throughput;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.LongSupplier;

/**
 * How long a consumer ran before it was measured. A JIT compiler can fill a core for minutes, so a
 * warm-up lasts until the compilers of consumer and broker are quiet. Immutable.
 *
 * @param isQuiet false if the time limit has ended it
 */
public record WarmUp(Duration length, boolean isQuiet) {
  private static final Duration STEP = Duration.ofSeconds(10);

  /** Compilers never stop completely. They are quiet if they use less than this part of a core. */
  private static final double QUIET_LOAD = 0.05;

  /** Gives the consumer the load under which it will be measured. */
  interface Step {
    void run(Duration length) throws Exception;
  }

  static WarmUp run(
      Step step, Duration limit, Callable<Double> compilerSeconds, LongSupplier nanoTime)
      throws Exception {
    Duration length = Duration.ZERO;
    boolean isQuiet = false;
    while (!isQuiet && length.compareTo(limit) < 0) {
      double before = compilerSeconds.call();
      long start = nanoTime.getAsLong();
      step.run(limit.compareTo(STEP) < 0 ? limit : STEP);
      long nanos = nanoTime.getAsLong() - start;
      isQuiet = compilerSeconds.call() - before < QUIET_LOAD * nanos / 1e9;
      length = length.plusNanos(nanos);
    }
    return new WarmUp(length, isQuiet);
  }

  /** Describes the warm-ups of a series, for the line below its table. */
  public static String describe(List<WarmUp> all) {
    long longest = all.stream().mapToLong(one -> one.length.toSeconds()).max().orElseThrow();
    long busy = all.stream().filter(one -> !one.isQuiet).count();
    return String.format(
        Locale.ROOT,
        "up to %d s of warm-up, %s",
        longest,
        busy == 0
            ? "until the compilers were quiet"
            : "**with " + busy + " of " + all.size() + " consumers still compiling**");
  }
}
