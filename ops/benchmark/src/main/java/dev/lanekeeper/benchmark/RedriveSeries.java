package dev.lanekeeper.benchmark;

import static dev.lanekeeper.benchmark.Table.format;
import static dev.lanekeeper.benchmark.Table.paired;
import static dev.lanekeeper.benchmark.Table.spread;
import static java.util.Objects.requireNonNull;

import dev.lanekeeper.benchmark.environment.BenchmarkEnvironment;
import dev.lanekeeper.benchmark.throughput.Backlog;
import dev.lanekeeper.benchmark.throughput.ConsumerGroup;
import dev.lanekeeper.benchmark.throughput.Contender;
import dev.lanekeeper.benchmark.throughput.Load;
import dev.lanekeeper.benchmark.throughput.Rollback;
import dev.lanekeeper.benchmark.throughput.Topic;
import dev.lanekeeper.benchmark.throughput.Traffic;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.output.CountText;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Compares a redrive of parked groups with a listener that gets their messages from the broker. */
record RedriveSeries(
    BenchmarkEnvironment environment, Workload workload, ConsumerGroup.Settings settings) {
  private static final Contender LISTENER = Contender.FIFO_KNOWN_IDS;
  private static final List<Contender> CONTENDERS =
      List.of(LISTENER, Contender.SINGLE, Contender.SHARED);

  /** Returns a Markdown table. */
  String run(List<DatabaseProduct> products, int messagesPerGroup) throws Exception {
    Table table = new Table("case | messages/s | ÷ with known ids");
    Rollback rollback = new Rollback(workload.groups, messagesPerGroup, 0, 1, true);
    try (Backlog backlog = new Backlog(environment.nameServer())) {
      Topic topic =
          new Topic(environment, backlog, Traffic.CLEAN, workload.queues, workload.groups);
      rollback.send(topic);
      for (DatabaseProduct product : products) {
        Map<Contender, List<Double>> rates = measure(rollback, topic, product);
        List<Double> listener = requireNonNull(rates.get(LISTENER));
        rates.forEach((contender, own) ->
            table.row(
                Deployment.displayName(product) + ", " + label(contender),
                spread("%,.0f", own),
                spread("%.2f", paired(own, listener, (rate, divisor) -> rate / divisor))));
      }
    }
    return table.below(
        format(
            "%,d groups of %s, concurrency %d; %s in new processes; %s.",
            workload.groups,
            CountText.of(messagesPerGroup, "message"),
            workload.concurrency,
            CountText.of(workload.rounds, "round"),
            environment.conditions().text()));
  }

  /** Returns the messages a second of each contender in each round. */
  private Map<Contender, List<Double>> measure(
      Rollback rollback, Topic topic, DatabaseProduct product) throws Exception {
    Map<Contender, List<Double>> rates = new EnumMap<>(Contender.class);
    for (int round = 1; round <= workload.rounds; round++) {
      // A fixed order would bias the results.
      for (Contender contender : round % 2 == 0 ? CONTENDERS : CONTENDERS.reversed()) {
        try (var group =
            new ConsumerGroup(environment, contender, Load.CLEAN, topic, product, settings)) {
          if (contender.isWorker()) {
            rollback.park(group);
          }
          double perSecond = rollback.drain(group).perSecond();
          rates.computeIfAbsent(contender, _ -> new ArrayList<>()).add(perSecond);
          environment.report("round %d, %s: %,.0f/s", round, label(contender), perSecond);
        }
      }
    }
    return rates;
  }

  private static String label(Contender contender) {
    return (contender.isWorker() ? "redrive in " : "") + contender.label();
  }
}
