package dev.lanekeeper.benchmark;

import static dev.lanekeeper.benchmark.Table.format;

import dev.lanekeeper.benchmark.consumer.CommitLog;
import dev.lanekeeper.benchmark.consumer.Disturbance;
import dev.lanekeeper.benchmark.environment.BenchmarkEnvironment;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.commons.math3.stat.descriptive.DescriptiveStatistics;
import org.apache.rocketmq.client.apis.ClientException;

/**
 * Compares the delay of one busy message group on one broker and on two. The second broker gets no
 * messages, so a consumer that waits there delays the group. Both clusters keep running, and take
 * turns.
 */
record TwoBrokersSeries(
    BenchmarkEnvironment oneBroker,
    BenchmarkEnvironment twoBrokers,
    Workload workload,
    Goals goals) {
  private static final int QUEUES_PER_BROKER = 8;
  private static final int MESSAGES_PER_SECOND = 20;
  private static final int WARM_UP_MESSAGES_PER_SECOND = 200;
  private static final double MAX_RATIO = 2;

  /** Measures the deployments, and returns the results as a Markdown table. */
  String run(List<Deployment> deployments)
      throws IOException, ClientException, InterruptedException {
    Table table = new Table("median delay | one broker | two brokers | ratio");
    for (Deployment deployment : deployments) {
      try (Trial one = new Trial(oneBroker, deployment);
          Trial two = new Trial(twoBrokers, deployment)) {
        one.startWarm();
        two.startWarm();
        for (int round = 0; round < workload.rounds; round++) {
          for (Trial trial : round % 2 == 0 ? List.of(one, two) : List.of(two, one)) {
            trial.measure();
          }
        }
        double ratio = two.medianMillis() / one.medianMillis();
        table.row(
            deployment,
            format("%,.1f ms", one.medianMillis()),
            format("%,.1f ms", two.medianMillis()),
            format("%.2f", ratio));
        goals.atMost(MAX_RATIO, ratio, deployment + ": median delay, two brokers ÷ one");
        oneBroker.report("%s: two brokers ÷ one %.2f", deployment, ratio);
      }
    }
    return table.below(
        format(
            "One group with %d messages a second, %d queues on each broker. %d rounds of %d s,"
                + " after a warm-up of %,d.",
            MESSAGES_PER_SECOND,
            QUEUES_PER_BROKER,
            workload.rounds,
            workload.steadySeconds,
            workload.warmUp));
  }

  /** The measurements of one deployment on one of the clusters. */
  private final class Trial implements AutoCloseable {
    private final SentEvents events = new SentEvents(/* healthyGroups= */ 1);
    private final DescriptiveStatistics delays = new DescriptiveStatistics();
    private final BenchmarkEnvironment environment;
    private final Deployment deployment;
    private final WorkerSet workers;
    private final AppliedEvents applied;

    Trial(BenchmarkEnvironment environment, Deployment deployment) throws IOException {
      this.environment = environment;
      this.deployment = deployment;
      this.workers =
          new WorkerSet(
              environment,
              workload,
              deployment.subject(),
              deployment.product(),
              QUEUES_PER_BROKER,
              /* groups= */ 1);
      this.applied = new AppliedEvents(workers.databaseUrl());
    }

    void startWarm() throws IOException, ClientException, InterruptedException {
      workers.start(
          deployment.workers(),
          workload.warmUp + workload.rounds * messagesPerRound(),
          Optional.of(environment.file("delays-enabled")));
      sendAndAwait(workload.warmUp, WARM_UP_MESSAGES_PER_SECOND);
    }

    void measure() throws ClientException, InterruptedException {
      long begin = CommitLog.nowMicros();
      sendAndAwait(messagesPerRound(), MESSAGES_PER_SECOND);
      for (double delay : workers.latenciesSince(begin)) {
        delays.addValue(delay);
      }
    }

    double medianMillis() {
      return delays.getPercentile(50);
    }

    private int messagesPerRound() {
      return workload.steadySeconds * MESSAGES_PER_SECOND;
    }

    private void sendAndAwait(int messages, int perSecond)
        throws ClientException, InterruptedException {
      environment
          .sender()
          .steady(
              workers.name(),
              () -> events.next(Disturbance.HEALTHY),
              Duration.ZERO,
              messages,
              perSecond);
      workers.await(events.applicable());
      workers.await(applied::count, events.applicable());
      Optional<String> violation = events.firstViolation(applied.inOrder());
      if (violation.isPresent()) {
        throw new IllegalStateException(deployment + ": " + violation.get());
      }
    }

    @Override
    public void close() {
      applied.close();
      workers.close();
    }
  }
}
