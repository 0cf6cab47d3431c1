package dev.lanekeeper.benchmark;

import static dev.lanekeeper.benchmark.Table.format;

import dev.lanekeeper.benchmark.environment.BenchmarkEnvironment;
import dev.lanekeeper.benchmark.environment.JavaProcess;
import dev.lanekeeper.benchmark.throughput.ConsumerGroup;
import dev.lanekeeper.benchmark.throughput.Soak;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import java.io.IOException;
import java.time.Duration;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Runs a soak, and compares the means of its last third with those of its middle third.
 *
 * @param rate the highest number of messages a second
 */
record RetentionSeries(
    BenchmarkEnvironment environment,
    ConsumerGroup.Settings settings,
    Duration duration,
    int rate,
    Goals goals) {
  private static final double MAX_GROWTH = 1.2;

  /** Not a divisor of the minute for which the purge rests, so that samples meet all its phases. */
  private static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(13);

  /** The rows of a smaller table vary by chance, so they count only in the sum. */
  private static final int MIN_ROWS = 1000;

  private static final String TABLE = "rows of the table ";

  /** Returns a Markdown table. */
  String run(List<DatabaseProduct> products) throws Exception {
    Table table = new Table("database | figure | middle third | last third");
    for (DatabaseProduct product : products) {
      try (Soak soak = new Soak(environment, product, settings)) {
        measure(Deployment.displayName(product), soak, table);
      }
    }
    return table.below(
        format("%d minutes; %s.", duration.toMinutes(), environment.conditions().text()));
  }

  private void measure(String database, Soak soak, Table table) throws Exception {
    runThird(soak);
    Third middle = runThird(soak);
    Third last = runThird(soak);
    List<String> violations = soak.violations();
    if (!violations.isEmpty()) {
      throw new IllegalStateException(database + ": " + String.join("; ", violations));
    }
    table.row(
        database, "messages/s", format("%,d", middle.perSecond), format("%,d", last.perSecond));
    for (String figure : last.samples.keySet()) {
      if (!figure.startsWith(TABLE) || last.mean(figure) >= MIN_ROWS) {
        table.row(
            database,
            figure,
            format("%,.0f", middle.mean(figure)),
            format("%,.0f", last.mean(figure)));
        goals.atMost(
            MAX_GROWTH,
            last.mean(figure) / middle.mean(figure),
            database + ", growth of " + figure);
      }
    }
  }

  private Third runThird(Soak soak) throws Exception {
    Third third = new Third();
    long sentBefore = soak.sent();
    long start = System.nanoTime();
    long nextSample = SAMPLE_INTERVAL.toNanos() / 2;
    for (long elapsed = 0; elapsed < duration.toNanos() / 3; elapsed = System.nanoTime() - start) {
      soak.sendUpTo(sentBefore + (long) (rate * (elapsed / 1e9)));
      if (elapsed >= nextSample) {
        third.sample(soak);
        nextSample = System.nanoTime() - start + SAMPLE_INTERVAL.toNanos();
      }
    }
    third.perSecond = 3 * (soak.sent() - sentBefore) / duration.toSeconds();
    environment.report(
        "%,d messages are sent; rows: %s",
        soak.sent(), soak.rows().entrySet().stream().filter(rows -> rows.getValue() > 0).toList());
    return third;
  }

  private static final class Third {
    private final Map<String, DoubleSummaryStatistics> samples = new TreeMap<>();
    private long perSecond;

    void sample(Soak soak) throws IOException, InterruptedException {
      Map<String, Long> rows = soak.rows();
      rows.forEach((table, count) -> figure(TABLE + table).accept(count.doubleValue()));
      figure("rows of all tables")
          .accept(rows.values().stream().mapToDouble(Long::doubleValue).sum());
      for (JavaProcess worker : soak.workers()) {
        String name = "worker " + (soak.workers().indexOf(worker) + 1);
        figure(name + ", MiB of heap after collection").accept(worker.liveHeapMib());
        figure(name + ", threads").accept((double) worker.threads());
        figure(name + ", open files").accept((double) worker.openFiles());
      }
    }

    double mean(String name) {
      return figure(name).getAverage();
    }

    private DoubleSummaryStatistics figure(String name) {
      return samples.computeIfAbsent(name, added -> new DoubleSummaryStatistics());
    }
  }
}
