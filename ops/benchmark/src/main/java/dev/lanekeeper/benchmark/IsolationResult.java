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

  private final Map<Cell, Double> p99Millis = new HashMap<>();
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

  void put(Deployment deployment, Disturbance scenario, double millis) {
    p99Millis.put(new Cell(deployment, scenario), millis);
  }

  /** Returns the latency in milliseconds, or empty if the consumer stopped or was not measured. */
  Optional<Double> p99(Deployment deployment, Disturbance scenario) {
    return Optional.ofNullable(p99Millis.get(new Cell(deployment, scenario)));
  }

  String p99Text(Deployment deployment, Disturbance scenario) {
    return p99(deployment, scenario).map(millis -> format("%,.0f ms", millis)).orElse("stops");
  }

  /** Checks Lanekeeper's latency in each scenario with slow or failing groups. */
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
    }
  }

  Table table() {
    Table table =
        new Table(
            "p99 (÷ listener; ÷ all healthy) | "
                + scenarios.stream().map(Disturbance::label).collect(Collectors.joining(" | ")));
    for (Deployment deployment : deployments) {
      List<Object> row = new ArrayList<>(List.of(deployment));
      scenarios.forEach(scenario -> row.add(cellText(deployment, scenario)));
      table.row(row.toArray());
    }
    return table;
  }

  private String cellText(Deployment deployment, Disturbance scenario) {
    if (!deployment.subject().isLanekeeper()) {
      return p99Text(deployment, scenario);
    }
    return format(
        "%s (%s; %s)",
        p99Text(deployment, scenario),
        ratioToListener(deployment, scenario).map(ratio -> format("%.3f", ratio)).orElse("n/a"),
        ratioToHealthy(deployment, scenario).map(ratio -> format("%.1f", ratio)).orElse("n/a"));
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
