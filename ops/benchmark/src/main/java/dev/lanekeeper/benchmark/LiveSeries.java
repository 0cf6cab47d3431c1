package dev.lanekeeper.benchmark;

import static dev.lanekeeper.benchmark.Table.format;
import static dev.lanekeeper.benchmark.Table.median;
import static dev.lanekeeper.benchmark.Table.spread;

import dev.lanekeeper.benchmark.environment.BenchmarkEnvironment;
import dev.lanekeeper.benchmark.throughput.Backlog;
import dev.lanekeeper.benchmark.throughput.ConsumerGroup;
import dev.lanekeeper.benchmark.throughput.Contender;
import dev.lanekeeper.benchmark.throughput.Drain;
import dev.lanekeeper.benchmark.throughput.LiveMeter;
import dev.lanekeeper.benchmark.throughput.Load;
import dev.lanekeeper.benchmark.throughput.Topic;
import dev.lanekeeper.benchmark.throughput.Traffic;
import dev.lanekeeper.benchmark.throughput.WarmUp;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/**
 * Compares the cost and latency of consumers that keep up with steady traffic, on PostgreSQL. Each
 * has its own topic, and they take turns, so that changes in the machine's speed affect them
 * equally.
 *
 * @param baseline the worker.jar of another build, which each worker is paired with
 */
record LiveSeries(
    BenchmarkEnvironment environment,
    Workload workload,
    ConsumerGroup.Settings settings,
    Optional<Path> baseline,
    Goals goals) {
  private static final int QUEUES = 8;
  private static final double MAX_COST_RATIO = 1;
  private static final double MAX_EXTRA_P50_MILLIS = 4;

  /** What the default settings may add to a listener's p99. */
  static final double MAX_EXTRA_P99_MILLIS = 25;

  static final List<Contender> DEFAULT_CONTENDERS =
      List.of(
          Contender.SINGLE, Contender.PUSH, Contender.SINGLE_NO_LINGER, Contender.PUSH_NO_LINGER);

  private record Row(
      Contender contender, boolean isBaseline, LiveMeter meter, List<LiveMeter.Round> rounds) {

    String label() {
      return contender.label() + (isBaseline ? " (baseline)" : "");
    }

    List<Double> micros(ToDoubleFunction<Drain> cpuSeconds) {
      return rounds.stream()
          .map(round -> cpuSeconds.applyAsDouble(round.cost()) * 1e6 / round.cost().messages())
          .toList();
    }

    List<Double> latency(int percent) {
      return rounds.stream()
          .map(round -> Table.percentile(percent, round.latencyMillis()))
          .toList();
    }
  }

  /** Returns a Markdown table, in which the contenders are compared with the FIFO listener. */
  String run(List<Contender> contenders, int perSecond) throws Exception {
    List<ConsumerGroup> groups = new ArrayList<>();
    List<Row> rows = new ArrayList<>();
    List<WarmUp> warmUps = new ArrayList<>();
    try (Backlog backlog = new Backlog(environment.nameServer())) {
      rows.add(start(Contender.FIFO, false, backlog, groups));
      for (Contender contender : contenders) {
        rows.add(start(contender, false, backlog, groups));
        if (baseline.isPresent() && contender.isWorker() && !contender.hasLingerOff()) {
          rows.add(start(contender, true, backlog, groups));
        }
      }
      for (Row row : rows) {
        warmUps.add(
            row.meter.warmUp(
                workload.warmUp, perSecond, Duration.ofSeconds(workload.warmUpSeconds)));
      }
      List<Row> turns = new ArrayList<>(rows);
      for (int round = 1; round <= workload.rounds; round++) {
        for (Row row : turns) {
          row.rounds.add(row.meter.round(perSecond, Duration.ofSeconds(workload.steadySeconds)));
          LiveMeter.Latency slowest = row.rounds.get(round - 1).slowest();
          environment.report(
              "round %d, %s: %.0f µs, p50 %.1f ms, p99 %.1f ms, at most %.0f ms from %s",
              round,
              row.label(),
              row.micros(Drain::cpu).get(round - 1),
              row.latency(50).get(round - 1),
              row.latency(99).get(round - 1),
              slowest.millis(),
              slowest.sentAt());
        }
        Collections.reverse(turns); // A fixed order would bias the results.
      }
      groups.forEach(ConsumerGroup::verify);
    } finally {
      for (ConsumerGroup group : groups) {
        group.close();
      }
    }
    return format(
        "%s%n%d messages a second to %d queues; a backlog of %,d and %s, then %d rounds of %d s; %s.",
        table(rows),
        perSecond,
        QUEUES,
        workload.warmUp,
        WarmUp.describe(warmUps),
        workload.rounds,
        workload.steadySeconds,
        environment.conditions().text());
  }

  private Row start(
      Contender contender, boolean isBaseline, Backlog backlog, List<ConsumerGroup> groups)
      throws Exception {
    ConsumerGroup group =
        new ConsumerGroup(
            environment,
            contender,
            Load.CLEAN,
            new Topic(environment, backlog, Traffic.CLEAN, QUEUES, workload.groups),
            DatabaseProduct.POSTGRESQL,
            isBaseline ? settings.withWorkerJar(baseline.orElseThrow()) : settings);
    groups.add(group);
    return new Row(contender, isBaseline, new LiveMeter(group), new ArrayList<>());
  }

  private Table table(List<Row> rows) {
    Table table =
        new Table(
            "PostgreSQL | processor time ÷ FIFO listener | µs in consumer | in broker"
                + " | in database | p50, ms | p99, ms");
    Row listener = rows.getFirst();
    for (Row row : rows) {
      List<Double> ratios =
          Table.paired(row.micros(Drain::cpu), listener.micros(Drain::cpu), (a, b) -> a / b);
      table.row(
          row.label(),
          spread("%.2f", ratios),
          spread("%.0f", row.micros(Drain::consumerCpu)),
          spread("%.0f", row.micros(Drain::brokerCpu)),
          spread("%.0f", row.micros(Drain::databaseCpu)),
          format("%.0f", median(row.latency(50))),
          spread("%.0f", row.latency(99)));
      if (row.contender.hasLingerOff()) {
        checkLatency(row, listener, 50, MAX_EXTRA_P50_MILLIS);
      } else if (row.contender.isWorker() && !row.isBaseline) {
        goals.atMost(MAX_COST_RATIO, median(ratios), row.label() + ", processor time ÷ listener");
        checkLatency(row, listener, 99, MAX_EXTRA_P99_MILLIS);
      }
    }
    return table;
  }

  private void checkLatency(Row row, Row listener, int percent, double limit) {
    List<Double> extra =
        Table.paired(row.latency(percent), listener.latency(percent), (a, b) -> a - b);
    goals.atMost(limit, median(extra), row.label() + ", p" + percent + " - the listener's, in ms");
  }
}
