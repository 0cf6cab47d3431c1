package dev.lanekeeper.benchmark;

import static dev.lanekeeper.benchmark.Table.format;

import dev.lanekeeper.benchmark.consumer.Disturbance;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The p99 latency of healthy message groups while other groups are slow or fail, for each consumer
 * setup and scenario. Not thread-safe.
 */
final class IsolationResult {
  private static final double MAX_RATIO_TO_LISTENER = 0.1;
  private static final double MAX_RATIO_TO_HEALTHY = 5;

  private record Cell(Deployment deployment, Disturbance scenario) {}

  private final Map<Cell, List<Double>> p99Millis = new HashMap<>();
  private final List<Deployment> deployments;
  private final List<Disturbance> scenarios;

  IsolationResult(List<Deployment> deployments, List<Disturbance> scenarios) {
    this.deployments = deployments;
    this.scenarios = scenarios;
  }

  List<Deployment> deployments() {
    return deployments;
  }

  List<Disturbance> scenarios() {
    return scenarios;
  }

  /** Adds the result of the next round. */
  void add(Deployment deployment, Disturbance scenario, double millis) {
    p99Millis.computeIfAbsent(new Cell(deployment, scenario), _ -> new ArrayList<>()).add(millis);
  }

  private List<Double> rounds(Deployment deployment, Disturbance scenario) {
    return p99Millis.getOrDefault(new Cell(deployment, scenario), List.of());
  }

  /** Returns the median in milliseconds, or empty if the consumer stopped or was not measured. */
  Optional<Double> p99(Deployment deployment, Disturbance scenario) {
    return Optional.ofNullable(p99Millis.get(new Cell(deployment, scenario))).map(Table::median);
  }

  String p99Text(Deployment deployment, Disturbance scenario) {
    return p99(deployment, scenario).map(millis -> format("%,.0f ms", millis)).orElse("stops");
  }

  /** Checks Lanekeeper's latency in each scenario. */
  void check(Goals goals) {
    for (Deployment deployment : deployments) {
      for (Disturbance scenario : scenarios) {
        if (deployment.subject().isLanekeeper() && scenario != Disturbance.HEALTHY) {
          String figure = deployment + ", " + scenario.label() + ": p99 ÷ ";
          ratioToListener(deployment, scenario)
              .ifPresent(ratio -> goals.atMost(MAX_RATIO_TO_LISTENER, ratio, figure + "listener"));
          ratioToHealthy(deployment, scenario)
              .ifPresent(
                  ratio -> goals.atMost(MAX_RATIO_TO_HEALTHY, ratio, figure + "all healthy"));
        }
      }
      if (deployment.subject().isLanekeeper()) {
        checkHealthy(deployment, goals);
      }
    }
  }

  private void checkHealthy(Deployment deployment, Goals goals) {
    List<Double> extra =
        Table.paired(
            rounds(deployment, Disturbance.HEALTHY),
            rounds(Deployment.listener(deployment.product()), Disturbance.HEALTHY),
            (own, listener) -> own - listener);
    if (!extra.isEmpty()) {
      goals.atMost(
          LiveSeries.MAX_EXTRA_P99_MILLIS,
          Table.median(extra),
          deployment + ", all healthy: p99 - the listener's, in ms");
    }
  }

  Table table() {
    Table table =
        new Table(
            "p99, ms | "
                + scenarios.stream().map(Disturbance::label).collect(Collectors.joining(" | ")));
    for (Deployment deployment : deployments) {
      List<Object> row = new ArrayList<>(List.of(deployment));
      scenarios.forEach(scenario -> row.add(cellText(deployment, scenario)));
      table.row(row.toArray());
    }
    return table;
  }

  private String cellText(Deployment deployment, Disturbance scenario) {
    List<Double> rounds = rounds(deployment, scenario);
    return rounds.isEmpty() ? "stops" : Table.spread("%,.0f", rounds);
  }

  private Optional<Double> ratioToListener(Deployment deployment, Disturbance scenario) {
    return ratio(
        p99(deployment, scenario), p99(Deployment.listener(deployment.product()), scenario));
  }

  private Optional<Double> ratioToHealthy(Deployment deployment, Disturbance scenario) {
    return ratio(p99(deployment, scenario), p99(deployment, Disturbance.HEALTHY));
  }

  private static Optional<Double> ratio(Optional<Double> value, Optional<Double> baseline) {
    return value.flatMap(dividend -> baseline.map(divisor -> dividend / divisor));
  }
}
