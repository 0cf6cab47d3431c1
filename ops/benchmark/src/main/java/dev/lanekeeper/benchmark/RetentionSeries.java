package dev.lanekeeper.benchmark;

import static dev.lanekeeper.benchmark.Table.format;

import dev.lanekeeper.benchmark.environment.BenchmarkEnvironment;
import dev.lanekeeper.benchmark.environment.JavaProcess;
import dev.lanekeeper.benchmark.throughput.ConsumerGroup;
import dev.lanekeeper.benchmark.throughput.Soak;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Runs a soak in six periods. The first is a warm-up, so growth is the mean of the last period
 * divided by that of the second.
 *
 * @param rate the highest number of messages a second
 */
record RetentionSeries(
    BenchmarkEnvironment environment,
    ConsumerGroup.Settings settings,
    Duration duration,
    int rate,
    Goals goals) {
  private static final int PERIODS = 6;
  private static final double MAX_GROWTH_OF_WORKERS = 1.05;

  /** The number of rows swings with each purge. */
  private static final double MAX_GROWTH_OF_TABLES = 1.2;

  /** Not a divisor of the minute for which the purge rests, so that samples meet all its phases. */
  private static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(13);

  /** The rows of a smaller table vary by chance, so they count only in the sum. */
  private static final int MIN_ROWS = 1000;

  private static final String ROWS = "rows of ";
  private static final String TABLE = ROWS + "the table ";

  /** Returns a Markdown table. */
  String run(List<DatabaseProduct> products) throws Exception {
    Table table = new Table("database, figure | warm-up | 2nd | 3rd | 4th | 5th | 6th period");
    for (DatabaseProduct product : products) {
      try (Soak soak = new Soak(environment, product, settings)) {
        measure(Deployment.displayName(product) + ", ", soak, table);
      }
    }
    return table.below(
        format("%d minutes; %s.", duration.toMinutes(), environment.conditions().text()));
  }

  private void measure(String prefix, Soak soak, Table table) throws Exception {
    List<Period> periods = new ArrayList<>();
    while (periods.size() < PERIODS) {
      periods.add(runPeriod(soak));
    }
    List<String> violations = soak.violations();
    if (!violations.isEmpty()) {
      throw new IllegalStateException(prefix + String.join("; ", violations));
    }
    goals.atMost(0, (double) soak.repeatsAfterRetention(), prefix + "repeats after the retention");
    table.row(row(prefix + "messages/s", periods, period -> format("%,d", period.perSecond)));
    table.row(row(prefix + "samples called late", periods, period -> format("%d", period.late)));
    goals.atMost(
        0, periods.stream().mapToInt(period -> period.late).sum(), prefix + "samples called late");

    Period last = periods.get(PERIODS - 1);
    for (String figure : last.samples.keySet()) {
      if (!figure.startsWith(TABLE) || last.mean(figure) >= MIN_ROWS) {
        table.row(row(prefix + figure, periods, period -> format("%,.1f", period.mean(figure))));
        goals.atMost(
            figure.startsWith(ROWS) ? MAX_GROWTH_OF_TABLES : MAX_GROWTH_OF_WORKERS,
            last.mean(figure) / periods.get(1).mean(figure),
            prefix + "growth of " + figure);
      }
    }
  }

  private static Object[] row(String name, List<Period> periods, Function<Period, String> cell) {
    return Stream.concat(Stream.of(name), periods.stream().map(cell)).toArray();
  }

  private Period runPeriod(Soak soak) throws Exception {
    Period period = new Period();
    long sentBefore = soak.sent();
    long start = System.nanoTime();
    long length = duration.toNanos() / PERIODS;
    long nextSample = SAMPLE_INTERVAL.toNanos() / 2;
    for (long elapsed = 0; elapsed < length; elapsed = System.nanoTime() - start) {
      soak.sendUpTo(sentBefore + (long) (rate * (elapsed / 1e9)));
      if (elapsed >= nextSample) {
        period.sample(soak);
        nextSample = System.nanoTime() - start + SAMPLE_INTERVAL.toNanos();
      }
    }
    period.perSecond = PERIODS * (soak.sent() - sentBefore) / duration.toSeconds();
    environment.report(
        "%,d messages are sent; rows: %s",
        soak.sent(), soak.rows().entrySet().stream().filter(rows -> rows.getValue() > 0).toList());
    return period;
  }

  private static final class Period {
    private final Map<String, DoubleSummaryStatistics> samples = new TreeMap<>();
    private long perSecond;
    private int late;

    void sample(Soak soak) throws IOException, InterruptedException {
      if (soak.isCalledLate()) {
        late++;
      }
      Map<String, Long> rows = soak.rows();
      rows.forEach((table, count) -> figure(TABLE + table).accept(count.doubleValue()));
      figure(ROWS + "all tables")
          .accept(rows.values().stream().mapToDouble(Long::doubleValue).sum());
      for (JavaProcess worker : soak.workers()) {
        String name = "worker " + (soak.workers().indexOf(worker) + 1);
        figure(name + ", MiB of heap after collection").accept(worker.liveHeapMib());
        figure(name + ", threads").accept((double) worker.threads());
        figure(name + ", open files").accept((double) worker.openFiles());
        figure(name + ", connections").accept((double) worker.sockets());
      }
    }

    double mean(String name) {
      return figure(name).getAverage();
    }

    private DoubleSummaryStatistics figure(String name) {
      return samples.computeIfAbsent(name, _ -> new DoubleSummaryStatistics());
    }
  }
}
