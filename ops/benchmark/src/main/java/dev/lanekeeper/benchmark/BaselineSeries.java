package dev.lanekeeper.benchmark;

import static dev.lanekeeper.benchmark.Table.format;
import static dev.lanekeeper.benchmark.Table.spread;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import dev.lanekeeper.benchmark.consumer.Subject;
import dev.lanekeeper.benchmark.environment.BenchmarkEnvironment;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Compares the throughput of this build with that of another, the baseline. The workers of both
 * keep running and take turns, so that changes in the machine's speed affect them equally.
 *
 * @param baseline the benchmark.jar of the other build
 */
record BaselineSeries(
    BenchmarkEnvironment environment, Workload workload, Path baseline, Goals goals) {
  private static final double MIN_RATIO = 0.95;

  /** A tolerance, because the count includes some statements of background tasks. */
  private static final double MAX_ADDITIONAL_STATEMENTS = 0.5;

  /** Measures each subject in each scenario, and returns the results as a Markdown table. */
  String run(List<Scenario> scenarios, List<Subject> subjects)
      throws IOException, InterruptedException {
    Table table = new Table(" | throughput ÷ baseline | statements per message (baseline)");
    Map<DatabaseProduct, List<Scenario>> byProduct =
        scenarios.stream().collect(groupingBy(Scenario::product, LinkedHashMap::new, toList()));
    for (List<Scenario> sameProduct : byProduct.values()) {
      for (Subject subject : subjects) {
        compare(subject, sameProduct, table);
      }
    }
    return table.below(
        format(
            "Compared with %s: the median of %d rounds, after a warm-up of %,d; %s.",
            baseline, workload.rounds, workload.warmUp, environment.conditions().text()));
  }

  private void compare(Subject subject, List<Scenario> scenarios, Table table)
      throws IOException, InterruptedException {
    DatabaseProduct product = scenarios.get(0).product();
    try (WorkerSet current = create(subject, product, Optional.empty());
        WorkerSet other = create(subject, product, Optional.of(baseline))) {
      int messages =
          WorkerSet.COUNTED_MESSAGES
              + workload.rounds * scenarios.stream().mapToInt(workload::messages).sum();
      current.startWarm(1, messages);
      other.startWarm(1, messages);
      String statements = compareStatements(subject, current, other);
      for (Scenario scenario : scenarios) {
        String row = scenario + ", " + subject.label();
        List<Double> ratios = measureRatios(row, scenario, current, other);
        table.row(row, spread("%.2f", ratios), statements);
        goals.atLeast(
            MIN_RATIO, Table.statistics(ratios).getPercentile(50), row + ": throughput ÷ baseline");
      }
    }
  }

  private WorkerSet create(Subject subject, DatabaseProduct product, Optional<Path> build)
      throws IOException {
    return new WorkerSet(
        environment, workload, subject, product, workload.queues, workload.groups, build);
  }

  /** Returns both numbers of statements as text, or an empty string if they cannot be counted. */
  private String compareStatements(Subject subject, WorkerSet current, WorkerSet other)
      throws InterruptedException {
    Optional<Double> now = current.countStatements();
    Optional<Double> before = other.countStatements();
    if (now.isEmpty() || before.isEmpty()) {
      return "";
    }
    goals.atMost(
        MAX_ADDITIONAL_STATEMENTS,
        now.get() - before.get(),
        subject.label() + ": the number of additional statements per message");
    return format("%.2f (%.2f)", now.get(), before.get());
  }

  private List<Double> measureRatios(
      String row, Scenario scenario, WorkerSet current, WorkerSet other)
      throws IOException, InterruptedException {
    List<Double> ratios = new ArrayList<>();
    for (int round = 0; round < workload.rounds; round++) {
      // Alternate which build goes first, because a fixed order would bias the results.
      boolean isCurrentFirst = round % 2 == 0;
      double first = drain(isCurrentFirst ? current : other, scenario);
      double second = drain(isCurrentFirst ? other : current, scenario);
      double ratio = isCurrentFirst ? first / second : second / first;
      ratios.add(ratio);
      environment.report("%s: %.2f times the baseline", row, ratio);
    }
    return ratios;
  }

  private double drain(WorkerSet workers, Scenario scenario)
      throws IOException, InterruptedException {
    return workers.drain(scenario.distribution(), scenario.pause(), workload.messages(scenario));
  }
}
