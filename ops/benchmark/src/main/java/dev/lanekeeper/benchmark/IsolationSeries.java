package dev.lanekeeper.benchmark;

import dev.lanekeeper.benchmark.consumer.CommitLog;
import dev.lanekeeper.benchmark.consumer.Disturbance;
import dev.lanekeeper.benchmark.environment.BenchmarkEnvironment;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalDouble;
import org.apache.rocketmq.client.apis.ClientException;

/**
 * Measures the latency of healthy message groups while other groups are slow or fail. The
 * deployments of one database are warmed up once, and then take turns in each scenario. The handler
 * records each event in a table, and the run fails unless that table shows that Lanekeeper applied
 * each event once and in order.
 */
record IsolationSeries(
    BenchmarkEnvironment environment, Workload workload, List<Disturbance> scenarios) {
  static final int QUEUES = 8;
  static final int MESSAGES_PER_SECOND = 100;

  /**
   * How long the warm-up sends at a steady rate. Steady traffic runs other code than a backlog, and
   * the JIT compiler would otherwise compile that code during the first scenario.
   */
  private static final int STEADY_WARM_UP_SECONDS = 20;

  private static final int WARM_UP_MESSAGES_PER_SECOND = 2 * MESSAGES_PER_SECOND;
  private static final Duration LISTENER_STALL_TIMEOUT = Duration.ofSeconds(3);

  /**
   * Measures the deployments, writes {@code isolation.svg}, and returns the results as a Markdown
   * table.
   */
  String run(List<Deployment> deployments, Path folder, Goals goals)
      throws IOException, ClientException, InterruptedException {
    IsolationResult result = new IsolationResult(deployments, scenarios);
    for (DatabaseProduct product :
        deployments.stream().map(Deployment::product).distinct().toList()) {
      compare(deployments.stream().filter(each -> each.product() == product).toList(), result);
    }
    result.check(goals);
    Files.createDirectories(folder);
    Files.writeString(folder.resolve("isolation.svg"), IsolationChart.of(result));
    return result
        .table()
        .below(
            Table.format(
                "%d queues, %d messages a second, rounds of %d s, concurrency %d,"
                    + " after a warm-up of %,d for each worker; %s.",
                QUEUES,
                MESSAGES_PER_SECOND,
                workload.steadySeconds,
                workload.concurrency,
                workload.warmUp,
                environment.conditions().text()));
  }

  private void compare(List<Deployment> deployments, IsolationResult result)
      throws IOException, ClientException, InterruptedException {
    List<Trial> trials = new ArrayList<>();
    try {
      for (Deployment deployment : deployments) {
        Trial trial = new Trial(deployment);
        trials.add(trial);
        trial.startWarm();
      }
      for (Disturbance scenario : scenarios) {
        for (int round = 1; round <= roundsOf(scenario); round++) {
          for (Trial trial : trials) {
            OptionalDouble p99 = trial.measure(scenario);
            p99.ifPresent(millis -> result.add(trial.deployment, scenario, millis));
            environment.report(
                "round %d, %s, %s: p99 %.1f ms",
                round, trial.deployment, scenario.label(), p99.orElse(Double.POSITIVE_INFINITY));
          }
          Collections.reverse(trials); // A fixed order would bias the results.
        }
      }
    } finally {
      trials.forEach(Trial::close);
    }
  }

  /** In the other scenarios, the consumers differ far more than their rounds. */
  private int roundsOf(Disturbance scenario) {
    return scenario == Disturbance.HEALTHY ? workload.rounds : 1;
  }

  /** The measurements of one deployment. */
  private final class Trial {
    private final SentEvents events = new SentEvents(workload.groups);
    private final Path delaySwitch = environment.file("delays-enabled");
    private final Deployment deployment;
    private final WorkerSet workers;
    private final AppliedEvents applied;

    Trial(Deployment deployment) throws IOException {
      this.deployment = deployment;
      this.workers =
          new WorkerSet(environment, workload, deployment.subject(), deployment.product(), QUEUES);
      this.applied = new AppliedEvents(workers.databaseUrl());
    }

    void close() {
      try (workers) {
        applied.close();
      }
    }

    void startWarm() throws IOException, ClientException, InterruptedException {
      int backlog = workload.warmUp * deployment.workers();
      workers.start(
          deployment.workers(),
          backlog
              + STEADY_WARM_UP_SECONDS * WARM_UP_MESSAGES_PER_SECOND
              + scenarios.size() * workload.rounds * workload.steadySeconds * MESSAGES_PER_SECOND,
          delaySwitch);
      environment.sender().burst(workers.name(), () -> events.next(Disturbance.HEALTHY), backlog);
      workers.await(backlog);
      // Failing events also warm up the code for retries.
      send(Disturbance.FLAKY, STEADY_WARM_UP_SECONDS, WARM_UP_MESSAGES_PER_SECOND);
      workers.await(events.count(Disturbance.HEALTHY));
      workers.await(applied::count, events.applicable());
      if (!workers.allHaveCommitted()) {
        throw new IllegalStateException(deployment + ": a worker received no message");
      }
    }

    /**
     * Returns the 99th percentile of the healthy groups' latency in milliseconds. Returns empty if
     * the consumer is the hand-written RocketMQ listener and failing events have stalled it.
     */
    OptionalDouble measure(Disturbance scenario)
        throws IOException, ClientException, InterruptedException {
      Files.createFile(delaySwitch);
      long begin = CommitLog.nowMicros();
      send(scenario, workload.steadySeconds, MESSAGES_PER_SECOND);
      boolean completed = awaitHealthyEvents(scenario);
      // The measurement is over. Turn the handler's delays off, so that slow groups catch up.
      Files.delete(delaySwitch);
      if (completed) {
        workers.await(applied::count, events.applicable());
      }
      events.firstViolation(applied.inOrder()).ifPresent(this::reportViolation);
      return completed
          ? OptionalDouble.of(Table.percentile(99, workers.latenciesSince(begin)))
          : OptionalDouble.empty();
    }

    private boolean awaitHealthyEvents(Disturbance scenario) throws InterruptedException {
      int healthy = events.count(Disturbance.HEALTHY);
      if (scenario == Disturbance.POISON && !deployment.subject().isLanekeeper()) {
        return workers.reaches(applied::countHealthy, healthy, LISTENER_STALL_TIMEOUT);
      }
      // Poll the consumers' log files of commits first, which puts no load on the database. They
      // also count duplicate commits, so confirm the count in the handler's table afterwards.
      workers.await(healthy);
      workers.await(applied::countHealthy, healthy);
      return true;
    }

    private void send(Disturbance scenario, int seconds, int perSecond)
        throws ClientException, InterruptedException {
      environment
          .sender()
          .steady(workers.name(), () -> events.next(scenario), seconds * perSecond, perSecond);
    }

    /**
     * Fails the run because an event was not applied once and in order. For the hand-written
     * listener, only logs the violation, because that listener has no inbox and may apply
     * duplicates.
     */
    private void reportViolation(String violation) {
      if (deployment.subject().isLanekeeper()) {
        throw new IllegalStateException(deployment + ": " + violation);
      }
      environment.report("%s: %s", deployment, violation);
    }
  }
}
