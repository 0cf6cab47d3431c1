package dev.lanekeeper.benchmark;

import static dev.lanekeeper.benchmark.Table.format;

import dev.lanekeeper.benchmark.environment.BenchmarkEnvironment;
import dev.lanekeeper.benchmark.throughput.Backlog;
import dev.lanekeeper.benchmark.throughput.Contender;
import dev.lanekeeper.benchmark.throughput.ContenderProcess;
import dev.lanekeeper.benchmark.throughput.Drain;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.concurrent.TimeUnit;

/** Shows whether the purge keeps up with the fastest mode, when inbox rows expire at once. */
record RetentionSeries(
    BenchmarkEnvironment environment,
    Workload workload,
    ContenderProcess.Settings settings,
    Goals goals) {

  private static final List<String> SHORT_RETENTION =
      List.of("--inbox-retention=10s", "--redelivery-horizon=10s");
  private static final int BACKLOG = 50_000;
  private static final double MIN_DELETED_SHARE = 0.9;

  /** A pass of the purge and its pause take less time, so each period sees the inbox's peak. */
  private static final long PERIOD_NANOS = TimeUnit.MINUTES.toNanos(2);

  /** Runs a period for each round, and returns a Markdown table. */
  String run(List<DatabaseProduct> products) throws Exception {
    Table table = new Table("database | minutes | messages/s | applied so far | inbox rows");
    try (Backlog backlog = new Backlog(environment.nameServer())) {
      for (DatabaseProduct product : products) {
        try (ContenderProcess worker =
            new ContenderProcess(
                environment,
                Contender.PULL_BATCH,
                product,
                settings.withWorkerOptions(SHORT_RETENTION),
                backlog)) {
          measure(Deployment.displayName(product), worker, backlog, table);
        }
      }
    }
    return table.toString();
  }

  private void measure(String database, ContenderProcess worker, Backlog backlog, Table table)
      throws Exception {
    long applied = 0;
    long rowsLeft = 0;
    for (int period = 0; period < workload.rounds; period++) {
      Drain total = Drain.NONE;
      LongSummaryStatistics rows = new LongSummaryStatistics();
      for (long start = System.nanoTime(); System.nanoTime() - start < PERIOD_NANOS; ) {
        total = total.plus(worker.drain(backlog, BACKLOG, workload.groups));
        rows.accept(worker.inboxRows());
      }
      applied += total.messages();
      table.row(
          database,
          format("%d to %d", 2 * period, 2 * period + 2),
          format("%,.0f", total.perSecond()),
          format("%,d", applied),
          format("%,d to %,d", rows.getMin(), rows.getMax()));
      if (period > 1) { // The first period starts with an empty inbox.
        double growth = (double) (rows.getMin() - rowsLeft) / total.messages();
        goals.atLeast(MIN_DELETED_SHARE, 1 - growth, database + ", deleted rows ÷ messages");
      }
      rowsLeft = rows.getMin();
    }
  }
}
