package dev.lanekeeper.benchmark;

import static dev.lanekeeper.benchmark.Table.format;
import static dev.lanekeeper.benchmark.Table.spread;

import dev.lanekeeper.benchmark.environment.BenchmarkEnvironment;
import dev.lanekeeper.benchmark.throughput.Backlog;
import dev.lanekeeper.benchmark.throughput.Contender;
import dev.lanekeeper.benchmark.throughput.ContenderProcess;
import dev.lanekeeper.benchmark.throughput.Drain;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.output.DurationText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Compares the throughput of consumers with that of the classic ordered listener. All consumers of
 * a database keep running and take turns, so that changes in the machine's speed affect them
 * equally.
 *
 * @param warmUp how long each new process drains backlogs before the rounds
 */
record ThroughputSeries(
    BenchmarkEnvironment environment,
    Workload workload,
    ContenderProcess.Settings settings,
    Duration warmUp,
    Goals goals) {

  private static final int FIRST_BACKLOG = 2_000;
  private static final int MAX_BACKLOG = 100_000;
  private static final double MIN_RATIO_TO_WORKER = 0.9;

  /** Measures the contenders, writes {@code throughput.svg}, and returns Markdown tables. */
  String run(List<DatabaseProduct> products, List<Contender> contenders, Path folder)
      throws Exception {
    StringBuilder tables = new StringBuilder();
    try (Backlog backlog = new Backlog(environment.nameServer())) {
      for (DatabaseProduct product : products) {
        List<Row> rows = measure(product, contenders, backlog);
        tables.append(table(product, rows)).append('\n');
        check(product, rows);
        if (product == products.get(0)) {
          Files.createDirectories(folder);
          Files.writeString(folder.resolve("throughput.svg"), chart(product, rows));
        }
      }
    }
    return tables
        + format(
            "%d queues, %,d groups, concurrency %d; %s of warm-up, then %d rounds of %d s; %s.",
            workload.queues,
            workload.groups,
            workload.concurrency,
            DurationText.of(warmUp),
            workload.rounds,
            workload.steadySeconds,
            environment.conditions().text());
  }

  /** The results of one contender with many groups, or with one. */
  private final class Row {
    final ContenderProcess process;
    final boolean hasOneGroup;
    final List<Drain> rounds = new ArrayList<>();
    Drain cold = Drain.NONE;
    int nextBacklog = FIRST_BACKLOG;

    Row(ContenderProcess process, boolean hasOneGroup) {
      this.process = process;
      this.hasOneGroup = hasOneGroup;
    }

    /** Drains a backlog that lasts about as long as a round. */
    Drain drain(Backlog backlog) throws Exception {
      Drain drain = process.drain(backlog, nextBacklog, hasOneGroup ? 1 : workload.groups);
      nextBacklog = (int) Math.min(MAX_BACKLOG, drain.perSecond() * workload.steadySeconds);
      environment.report("%s: %,.0f/s", label(), drain.perSecond());
      return drain;
    }

    String label() {
      return process.contender().label() + (hasOneGroup ? ", one group" : "");
    }

    List<Double> ratios(Row other) {
      return IntStream.range(0, rounds.size())
          .mapToObj(i -> rounds.get(i).perSecond() / other.rounds.get(i).perSecond())
          .toList();
    }
  }

  private List<Row> measure(DatabaseProduct product, List<Contender> contenders, Backlog backlog)
      throws Exception {
    List<Row> rows = new ArrayList<>();
    List<Row> withOneGroup = new ArrayList<>();
    try {
      for (Contender contender : contenders) {
        Row row =
            new Row(
                new ContenderProcess(environment, contender, product, settings, backlog), false);
        rows.add(row);
        while (row.cold.seconds() < warmUp.toSeconds()) {
          row.cold = row.cold.plus(row.drain(backlog));
        }
        if (contender == Contender.LISTENER || contender.goal(true) > 0) {
          withOneGroup.add(new Row(row.process, true));
        }
      }
      for (Row row : withOneGroup) {
        row.drain(backlog); // Finds the size of its backlogs.
      }
      List<Row> all = Stream.concat(rows.stream(), withOneGroup.stream()).toList();
      List<Row> order = new ArrayList<>(all);
      for (int round = 0; round < workload.rounds; round++) {
        for (Row row : order) {
          row.rounds.add(row.drain(backlog));
        }
        Collections.reverse(order); // A fixed order would bias the results.
      }
      for (Row row : rows) {
        if (!row.process.contender().isListener() && !row.process.hasAppliedOnceAndInOrder()) {
          throw new IllegalStateException(row.label() + " has repeated or reordered a message");
        }
      }
      return all;
    } finally {
      for (Row row : rows) {
        row.process.close();
      }
    }
  }

  private static Optional<Row> find(List<Row> rows, Contender contender, boolean hasOneGroup) {
    return rows.stream()
        .filter(row -> row.process.contender() == contender && row.hasOneGroup == hasOneGroup)
        .findFirst();
  }

  private static Row listener(List<Row> rows, Row row) {
    return find(rows, Contender.LISTENER, row.hasOneGroup).orElseThrow();
  }

  private Table table(DatabaseProduct product, List<Row> rows) {
    Table table =
        new Table(
            Deployment.displayName(product)
                + settings.delay().map(delay -> ", " + delay.toMillis() + " ms away").orElse("")
                + " | ÷ listener | while warming up | messages/s"
                + " | µs in consumer, broker, database"
                + (settings.delay().isPresent() ? " | round trips" : ""));
    for (Row row : rows) {
      Row listener = listener(rows, row);
      Drain total = row.rounds.stream().reduce(Drain.NONE, Drain::plus);
      double micros = 1e6 / total.messages();
      List<Object> cells =
          new ArrayList<>(
              List.of(
                  row.label(),
                  spread("%.2f", row.ratios(listener)),
                  row.hasOneGroup
                      ? ""
                      : format("%.2f", row.cold.perSecond() / listener.cold.perSecond()),
                  format("%,.0f", total.perSecond()),
                  format(
                      "%.0f, %.0f, %.0f",
                      total.consumerCpu() * micros,
                      total.brokerCpu() * micros,
                      total.databaseCpu() * micros)));
      settings
          .delay()
          .ifPresent(
              delay -> cells.add(format("%.2f", (double) total.roundTrips() / total.messages())));
      table.row(cells.toArray());
    }
    return table;
  }

  /** A goal must hold in each round. */
  private void check(DatabaseProduct product, List<Row> rows) {
    for (Row row : rows) {
      Contender contender = row.process.contender();
      String figure = Deployment.displayName(product) + ", " + row.label() + " ÷ ";
      goals.atLeast(
          contender.goal(row.hasOneGroup),
          Collections.min(row.ratios(listener(rows, row))),
          figure + "listener");
      if (contender == Contender.LIBRARY || contender == Contender.SPRING) {
        find(rows, Contender.SINGLE, false)
            .ifPresent(
                worker ->
                    goals.atLeast(
                        MIN_RATIO_TO_WORKER,
                        Collections.min(row.ratios(worker)),
                        figure + "worker.jar"));
      }
    }
  }

  private static String chart(DatabaseProduct product, List<Row> rows) {
    return RatioChart.of(
        Deployment.displayName(product),
        rows.stream()
            .filter(row -> !row.hasOneGroup && row.process.contender() != Contender.BASELINE)
            .map(
                row ->
                    new RatioChart.Bar(
                        row.label(),
                        !row.process.contender().isListener(),
                        Table.statistics(row.ratios(listener(rows, row))).getPercentile(50)))
            .toList());
  }
}
