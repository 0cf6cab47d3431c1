package dev.lanekeeper.benchmark;

import static dev.lanekeeper.benchmark.Table.format;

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
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * Measures what one worker with default settings needs to keep up with several rates, on
 * PostgreSQL.
 */
record SizingSeries(
    BenchmarkEnvironment environment, Workload workload, ConsumerGroup.Settings settings) {

  private static final int QUEUES = 8;

  /** Returns a Markdown table. */
  String run(List<Integer> rates) throws Exception {
    try (Backlog backlog = new Backlog(environment.nameServer());
        ConsumerGroup group =
            new ConsumerGroup(
                environment,
                Contender.SINGLE,
                Load.CLEAN,
                new Topic(environment, backlog, Traffic.CLEAN, QUEUES, workload.groups),
                DatabaseProduct.POSTGRESQL,
                settings)) {
      LiveMeter meter = new LiveMeter(group);
      WarmUp warmUp =
          meter.warmUp(
              workload.warmUp, Collections.max(rates), Duration.ofSeconds(workload.warmUpSeconds));
      Table table =
          new Table(
              "messages a second | busy cores: worker | broker | database | p99, ms | connections | live heap, MiB");
      for (int rate : rates) {
        table.row(measure(group, meter, rate));
      }
      group.verify();
      return format(
          "%s%nThe inbox took %d bytes for each message. %d queues; %s; medians of %d rounds of %d s; %s.",
          table,
          group.table().inboxBytesPerMessage(),
          QUEUES,
          WarmUp.describe(List.of(warmUp)),
          workload.rounds,
          workload.steadySeconds,
          environment.conditions().text());
    }
  }

  private Object[] measure(ConsumerGroup group, LiveMeter meter, int rate) throws Exception {
    List<LiveMeter.Round> rounds = new ArrayList<>();
    while (rounds.size() < workload.rounds) {
      rounds.add(meter.round(rate, Duration.ofSeconds(workload.steadySeconds)));
    }
    return new Object[] {
      // The sender is serial, and may not reach the rate.
      median("%,.0f", rounds, round -> round.cost().perSecond()),
      cores(rounds, Drain::consumerCpu),
      cores(rounds, Drain::brokerCpu),
      cores(rounds, Drain::databaseCpu),
      median("%.0f", rounds, round -> Table.percentile(99, round.latencyMillis())),
      group.table().otherConnections(),
      format("%.0f", group.liveHeapMib())
    };
  }

  private static String cores(List<LiveMeter.Round> rounds, ToDoubleFunction<Drain> cpuSeconds) {
    return median(
        "%.2f", rounds, round -> cpuSeconds.applyAsDouble(round.cost()) / round.cost().seconds());
  }

  private static String median(
      String format, List<LiveMeter.Round> rounds, ToDoubleFunction<LiveMeter.Round> figure) {
    return format(format, Table.median(rounds.stream().map(figure::applyAsDouble).toList()));
  }
}
