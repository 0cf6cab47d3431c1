package dev.lanekeeper.worker.console;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A chart with a bar for each minute of the last hour. Immutable.
 *
 * @param total the sum of all values
 * @param max the largest value
 */
public record BarChart(List<Bar> bars, long total, long max) {
  public static final int HEIGHT = 48;
  private static final int MINUTES = 60;

  /** The bar of one minute. Position and height are in SVG units. Immutable. */
  public record Bar(int x, int height, Instant minute, long number) {}

  static BarChart of(Instant until, Map<Instant, Long> numbers) {
    long max = numbers.values().stream().mapToLong(Long::longValue).max().orElse(0);
    List<Bar> bars = new ArrayList<>();
    for (int i = 0; i < MINUTES; i++) {
      Instant minute = until.minus(MINUTES - 1L - i, ChronoUnit.MINUTES);
      long number = numbers.getOrDefault(minute, 0L);
      if (number > 0) {
        bars.add(new Bar(i, Math.max(2, (int) (HEIGHT * number / max)), minute, number));
      }
    }
    return new BarChart(List.copyOf(bars), bars.stream().mapToLong(Bar::number).sum(), max);
  }
}
