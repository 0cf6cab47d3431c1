package dev.lanekeeper.benchmark;

import static dev.lanekeeper.benchmark.Table.format;
import static dev.lanekeeper.benchmark.Table.spread;

import dev.lanekeeper.benchmark.consumer.Subject;
import dev.lanekeeper.benchmark.environment.BenchmarkEnvironment;
import dev.lanekeeper.benchmark.environment.Distribution;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.output.CountText;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Measures throughput with different numbers of queues and workers on one PostgreSQL server. The
 * workers of all combinations stay running. Each round measures every combination once.
 */
record ScalingSeries(BenchmarkEnvironment environment, Workload workload) {
  private static final Duration PAUSE = Duration.ofMillis(5);

  /**
   * One combination of consumer mode (simple or push), queue count and worker count, with its
   * throughput in each round.
   */
  private record Configuration(
      Subject subject, int queues, int workers, WorkerSet set, List<Double> perSecond) {}

  /** Runs the measurements, and returns the results as a Markdown table. */
  String run() throws IOException, InterruptedException {
    List<Configuration> configurations = new ArrayList<>();
    try {
      for (Subject subject : List.of(Subject.E, Subject.D)) {
        for (int queues : List.of(4, 16)) {
          for (int workers : List.of(1, 2, 4)) {
            configurations.add(start(subject, queues, workers));
          }
        }
      }
      List<Configuration> order = new ArrayList<>(configurations);
      for (int round = 1; round <= workload.rounds; round++) {
        for (Configuration configuration : order) {
          configuration
              .perSecond()
              .add(configuration.set().drain(Distribution.UNIFORM, PAUSE, workload.messages));
        }
        environment.report("round %d of %d is done", round, workload.rounds);
        Collections.reverse(order);
      }
      return table(configurations);
    } finally {
      configurations.forEach(configuration -> configuration.set().close());
    }
  }

  private Configuration start(Subject subject, int queues, int workers)
      throws IOException, InterruptedException {
    WorkerSet set =
        new WorkerSet(
            environment, workload, subject, DatabaseProduct.POSTGRESQL, queues, workload.groups);
    set.startWarm(workers, workload.rounds * workload.messages);
    environment.report("warm: %s, %d queues, %d workers", subject.label(), queues, workers);
    return new Configuration(subject, queues, workers, set, new ArrayList<>());
  }

  private String table(List<Configuration> configurations) throws IOException {
    Table table = new Table("mode | queues | workers | messages/s ÷ one worker | messages/s");
    List<Double> oneWorkerPerSecond = List.of();
    for (Configuration configuration : configurations) {
      oneWorkerPerSecond =
          configuration.workers() == 1 ? configuration.perSecond() : oneWorkerPerSecond;
      List<Double> ratios = new ArrayList<>();
      for (int round = 0; round < workload.rounds; round++) {
        ratios.add(configuration.perSecond().get(round) / oneWorkerPerSecond.get(round));
      }
      table.row(
          configuration.subject().label(),
          configuration.queues(),
          configuration.workers(),
          spread("%.2f", ratios),
          spread("%,.0f", configuration.perSecond()));
    }
    return table.below(
        format(
            "%,d messages of %,d groups, after a warm-up of %,d for each worker. Each worker runs %d"
                + " handlers at once, which wait %d ms. PostgreSQL with fsync; %s; %s.",
            workload.messages,
            workload.groups,
            workload.warmUp,
            workload.concurrency,
            PAUSE.toMillis(),
            CountText.of(workload.rounds, "round"),
            environment.conditions().text()));
  }
}
