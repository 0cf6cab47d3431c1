package dev.lanekeeper.benchmark;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import dev.lanekeeper.benchmark.consumer.Subject;
import dev.lanekeeper.benchmark.environment.BenchmarkEnvironment;
import dev.lanekeeper.benchmark.environment.DatabaseServer;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.commons.math3.stat.descriptive.rank.Percentile;
import org.apache.commons.math3.stat.descriptive.rank.Percentile.EstimationType;
import org.apache.rocketmq.client.apis.ClientException;
import org.jspecify.annotations.Nullable;

/**
 * Compares the subjects (Lanekeeper and hand-written consumers) in each benchmark scenario. All
 * subjects that use the same kind of database stay running and are measured in turn, seconds apart,
 * so that changes in the machine's speed affect them equally. Each repetition starts new processes.
 */
record ComparisonSeries(
    BenchmarkEnvironment environment, Workload workload, List<Subject> subjects) {

  /**
   * A subject whose process has been started.
   *
   * @param statements the number of Lanekeeper's SQL statements per message; null unless the
   *     database is PostgreSQL
   */
  private record RunningSubject(Subject subject, WorkerSet workers, @Nullable Double statements) {}

  /** Measures all scenarios, and saves the results so far after each repetition. */
  void run(List<Scenario> scenarios, ResultFiles files)
      throws IOException, ClientException, InterruptedException {
    Map<Scenario, Map<Subject, List<Measurement>>> runs = new LinkedHashMap<>();
    scenarios.forEach(scenario -> runs.put(scenario, new TreeMap<>()));
    Map<DatabaseProduct, List<Scenario>> byProduct =
        scenarios.stream().collect(groupingBy(Scenario::product, LinkedHashMap::new, toList()));
    for (int repetition = 1; repetition <= workload.repetitions; repetition++) {
      for (List<Scenario> sameProduct : byProduct.values()) {
        repeat(sameProduct, repetition, runs);
        List<ComparisonResult> results = new ArrayList<>();
        for (Scenario scenario : sameProduct) {
          results.add(
              new ComparisonResult(
                  scenario,
                  workload,
                  environment.conditions(),
                  runs.getOrDefault(scenario, Map.of())));
        }
        files.save(results);
      }
    }
  }

  private void repeat(
      List<Scenario> scenarios, int repetition, Map<Scenario, Map<Subject, List<Measurement>>> runs)
      throws IOException, ClientException, InterruptedException {
    List<RunningSubject> order = new ArrayList<>();
    try {
      for (Subject subject : subjects) {
        order.add(start(subject, scenarios));
      }
      if (repetition % 2 == 0) {
        Collections.reverse(order);
      }
      for (int round = 1; round <= workload.rounds; round++) {
        for (Scenario scenario : scenarios) {
          for (RunningSubject next : order) {
            runs.getOrDefault(scenario, Map.of())
                .computeIfAbsent(next.subject(), none -> new ArrayList<>())
                .add(measure(scenario, next));
          }
        }
        // Vary the order of the subjects, because a fixed order would bias the results.
        Collections.reverse(order);
      }
    } finally {
      order.forEach(running -> running.workers().close());
    }
  }

  private RunningSubject start(Subject subject, List<Scenario> scenarios)
      throws IOException, InterruptedException {
    WorkerSet workers =
        new WorkerSet(
            environment,
            workload,
            subject,
            scenarios.get(0).product(),
            workload.queues,
            workload.groups);
    int perRound =
        scenarios.stream()
            .mapToInt(each -> workload.messages(each) + workload.steadyMessages())
            .sum();
    workers.startWarm(1, WorkerSet.COUNTED_MESSAGES + workload.rounds * perRound);
    return new RunningSubject(subject, workers, workers.countStatements().orElse(null));
  }

  private Measurement measure(Scenario scenario, RunningSubject running)
      throws IOException, ClientException, InterruptedException {
    WorkerSet workers = running.workers();
    double thousands = workload.messages(scenario) / 1000.0;
    double cpuBefore = workers.process().cpuSeconds();
    Optional<DatabaseServer> server = workers.server();
    double serverBefore = server.isPresent() ? server.get().cpuSeconds() : 0;
    double perSecond =
        workers.drain(scenario.distribution(), scenario.pause(), workload.messages(scenario));
    double cpu = workers.process().cpuSeconds() - cpuBefore;
    @Nullable Double serverCpu =
        server.isPresent() ? (server.get().cpuSeconds() - serverBefore) / thousands : null;

    Percentile latencies = new Percentile().withEstimationType(EstimationType.R_1);
    latencies.setData(workers.latencies(scenario));
    environment.report(
        "%s, %s: %.0f/s, p99 %.1f ms",
        scenario, running.subject().title(), perSecond, latencies.evaluate(99));
    return new Measurement(
        perSecond,
        latencies.evaluate(50),
        latencies.evaluate(95),
        latencies.evaluate(99),
        cpu / thousands,
        serverCpu,
        workers.process().peakMib(),
        running.statements());
  }
}
