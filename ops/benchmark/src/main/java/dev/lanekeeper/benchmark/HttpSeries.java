package dev.lanekeeper.benchmark;

import static dev.lanekeeper.benchmark.Table.format;

import dev.lanekeeper.benchmark.consumer.Disturbance;
import dev.lanekeeper.benchmark.environment.BenchmarkEnvironment;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.commons.math3.stat.descriptive.DescriptiveStatistics;

/** Measures how many calls the HTTP handler makes at once while it drains a backlog. */
record HttpSeries(BenchmarkEnvironment environment, Workload workload, Goals goals) {
  private static final int QUEUES = 4;
  private static final int CONCURRENCY = 200;
  private static final int MIN_CALLS_PER_WORKER = 180;
  private static final int CONNECTIONS = 20;
  private static final String HEAP = "256m";
  private static final Duration RESPONSE_TIME = Duration.ofMillis(1200);
  private static final int RAMP_UP_SECONDS = 5;
  private static final int SAMPLE_INTERVAL_MILLIS = 10;

  /**
   * The endpoint's response time during the warm-up. It is long enough for messages to be deferred,
   * so that the warm-up runs the same code as the measurement.
   */
  private static final Duration WARM_UP_RESPONSE_TIME = Duration.ofMillis(200);

  /** Measures the deployments, and returns the results as a Markdown table. */
  String run(List<Deployment> deployments) throws IOException, InterruptedException {
    Table table = new Table(" | calls at once, mean | median | maximum | calls/s | repeated calls");
    for (Deployment deployment : deployments) {
      measure(deployment, table);
    }
    return table.below(
        format(
            "An endpoint that takes %,d ms, %d queues, %,d groups. Each worker has concurrency %d,"
                + " %d connections and a heap of %s. Measured for %d s, from %d s after a warm-up"
                + " of %,d calls for each worker; %s.",
            RESPONSE_TIME.toMillis(),
            QUEUES,
            workload.groups,
            CONCURRENCY,
            CONNECTIONS,
            HEAP,
            workload.steadySeconds,
            RAMP_UP_SECONDS,
            workload.warmUp,
            environment.conditions().text()));
  }

  private void measure(Deployment deployment, Table table)
      throws IOException, InterruptedException {
    try (SlowEndpoint endpoint = new SlowEndpoint(WARM_UP_RESPONSE_TIME);
        WorkerSet workers =
            new WorkerSet(
                environment,
                workerSettings(endpoint),
                deployment.subject(),
                deployment.product(),
                QUEUES,
                workload.groups)) {
      int warmUp = deployment.workers() * workload.warmUp;

      // The backlog must outlast the measurement. Each HTTP call takes more than a second, so one
      // message per second for each concurrent call is enough.
      int backlog =
          warmUp
              + deployment.workers() * CONCURRENCY * (RAMP_UP_SECONDS + workload.steadySeconds + 2);
      SentEvents events = new SentEvents(workload.groups);
      environment
          .sender()
          .burst(workers.name(), () -> events.next(Disturbance.HEALTHY), Duration.ZERO, backlog);
      workers.start(deployment.workers(), backlog);
      workers.await(endpoint::distinctEvents, warmUp);
      endpoint.setDelay(RESPONSE_TIME);
      TimeUnit.SECONDS.sleep(RAMP_UP_SECONDS);

      int before = endpoint.distinctEvents();
      DescriptiveStatistics calls = new DescriptiveStatistics();
      long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(workload.steadySeconds);
      while (System.nanoTime() - end < 0) {
        calls.addValue(endpoint.activeCalls());
        TimeUnit.MILLISECONDS.sleep(SAMPLE_INTERVAL_MILLIS);
      }
      workers.requireAlive();
      table.row(
          deployment,
          format("%.0f", calls.getMean()),
          format("%.0f", calls.getPercentile(50)),
          format("%.0f", calls.getMax()),
          (endpoint.distinctEvents() - before) / workload.steadySeconds,
          endpoint.repeatedCalls());
      goals.atLeast(
          MIN_CALLS_PER_WORKER,
          calls.getMean() / deployment.workers(),
          deployment + ": calls at once per worker");
      environment.report("%s: %.0f calls at once", deployment, calls.getMean());
    }
  }

  private Workload workerSettings(SlowEndpoint endpoint) {
    Workload settings = new Workload();
    settings.concurrency = CONCURRENCY;
    settings.heap = HEAP;
    settings.workerOptions =
        Stream.concat(
                Stream.of(
                    "--handler=http",
                    "--http-url=" + endpoint.url(),
                    "--http-allow-private",
                    "--db-pool-size=" + CONNECTIONS),
                workload.workerOptions.stream())
            .toList();
    return settings;
  }
}
