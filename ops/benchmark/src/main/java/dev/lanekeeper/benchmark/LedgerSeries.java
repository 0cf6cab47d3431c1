package dev.lanekeeper.benchmark;

import static dev.lanekeeper.benchmark.Table.format;
import static dev.lanekeeper.benchmark.Table.median;
import static dev.lanekeeper.benchmark.Table.spread;
import static java.util.Objects.requireNonNull;

import dev.lanekeeper.benchmark.environment.BenchmarkEnvironment;
import dev.lanekeeper.benchmark.environment.Conditions;
import dev.lanekeeper.benchmark.environment.DatabaseServer;
import dev.lanekeeper.benchmark.environment.JavaProcess;
import dev.lanekeeper.benchmark.throughput.LedgerListener;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * Measures the main job: a ledger on its way from the producer tool to the worker's ledger handler.
 * Each run has new JVMs, also for the broker, because a replay often ends before they are warm.
 *
 * @param baseline the worker.jar of another build, which each worker is paired with
 */
record LedgerSeries(
    Callable<BenchmarkEnvironment> environments,
    Workload workload,
    Path producerJar,
    Path workerJar,
    Optional<Path> baseline,
    Goals goals) {
  private static final int QUEUES = 8;
  private static final int IN_FLIGHT = 64;
  private static final double MAX_SIDE_BY_SIDE = 1.1;

  /** The ways to run the job. */
  enum Way {
    IN_TURN("the tool, then the worker"),
    SIDE_BY_SIDE("tool and worker side by side"),
    IN_FLIGHT("side by side, `--in-flight 64`"),
    LISTENER("tool and FIFO listener side by side");

    private final String label;

    Way(String label) {
      this.label = label;
    }

    /** Returns whether the way runs in every round. The others have no goal, and run once. */
    boolean isPaired() {
      return this == IN_TURN || this == SIDE_BY_SIDE;
    }
  }

  private record Job(DatabaseProduct product, Way way, boolean isBaseline) {
    Job inTurn() {
      return new Job(product, Way.IN_TURN, isBaseline);
    }

    String label() {
      return Deployment.displayName(product) + ": " + way.label + (isBaseline ? " (baseline)" : "");
    }
  }

  /** The duration and the processor times of one run, in seconds. */
  private record Run(
      double seconds,
      double tool,
      double broker,
      double consumer,
      double database,
      Conditions conditions) {}

  /** Returns a Markdown table. */
  String run(List<DatabaseProduct> products, Set<Way> ways, int records) throws Exception {
    Map<Job, List<Run>> runs = new LinkedHashMap<>();
    jobs(products, ways).forEach(job -> runs.put(job, new ArrayList<>()));
    List<Job> turns = new ArrayList<>(runs.keySet());
    for (int round = 1; round <= workload.rounds; round++) {
      for (Job job : turns) {
        try (BenchmarkEnvironment environment = environments.call()) {
          Run run = measure(environment, job, records);
          requireNonNull(runs.get(job)).add(run);
          environment.report(
              "round %d, %s: %.1f s; %s µs",
              round, job.label(), run.seconds, micros(List.of(run), records));
        }
      }
      turns.removeIf(job -> !job.way.isPaired());
      Collections.reverse(turns); // A fixed order would bias the results.
    }
    return table(runs, records);
  }

  private List<Job> jobs(List<DatabaseProduct> products, Set<Way> ways) {
    List<Job> jobs = new ArrayList<>();
    for (DatabaseProduct product : products) {
      for (Way way : ways) {
        if (way != Way.LISTENER || product != DatabaseProduct.H2) {
          jobs.add(new Job(product, way, false));
        }
        if (way != Way.LISTENER && baseline.isPresent()) {
          jobs.add(new Job(product, way, true));
        }
      }
    }
    return jobs;
  }

  /** Measures from the start of the tool to the last acknowledgement. */
  private Run measure(BenchmarkEnvironment environment, Job job, int records) throws Exception {
    LedgerPrograms programs = new LedgerPrograms(environment, workload, producerJar);
    programs.generate(records);
    String topic = environment.createTopic(QUEUES);
    Optional<DatabaseServer> server = environment.server(job.product);
    String url =
        server.isPresent()
            ? environment.createDatabase(job.product, topic)
            : "jdbc:h2:file:" + environment.file(topic);
    Path jar = job.isBaseline ? baseline.orElseThrow() : workerJar;
    double brokerBefore = environment.brokerCpuSeconds();
    double databaseBefore = cpuSeconds(server);
    long start = System.nanoTime();
    try (JavaProcess tool = programs.replay(topic, job.way == Way.IN_FLIGHT ? IN_FLIGHT : 1)) {
      double toolCpu = job.way == Way.IN_TURN ? tool.awaitSuccess() : 0;
      try (JavaProcess consumer =
          job.way == Way.LISTENER
              ? programs.peer(LedgerListener.class, topic, url)
              : programs.worker(jar, topic, url)) {
        toolCpu += tool.awaitSuccess();
        consumer.await(() -> environment.lag(topic, topic) == 0);
        Run run =
            new Run(
                (System.nanoTime() - start) / 1e9,
                toolCpu,
                environment.brokerCpuSeconds() - brokerBefore,
                consumer.cpuSeconds(),
                cpuSeconds(server) - databaseBefore,
                environment.conditions());
        if (job.way == Way.LISTENER) {
          LedgerListener.verify(url, records);
        } else {
          programs.verify(jar, topic, url);
        }
        return run;
      }
    }
  }

  private static double cpuSeconds(Optional<DatabaseServer> server) throws IOException {
    return server.isPresent() ? server.get().cpuSeconds() : 0;
  }

  private String table(Map<Job, List<Run>> runs, int records) {
    Table table =
        new Table(
            format("%,d records", records)
                + " | seconds | ÷ the tool, then the worker | µs in tool, broker, consumer, database");
    runs.forEach((job, own) -> {
      List<Run> inTurn = runs.getOrDefault(job.inTurn(), List.of());
      List<Double> ratios =
          IntStream.range(0, Math.min(own.size(), inTurn.size()))
              .mapToObj(i -> own.get(i).seconds / inTurn.get(i).seconds)
              .toList();
      table.row(
          job.label(),
          spread("%.0f", own.stream().map(Run::seconds).toList()),
          spread("%.2f", ratios),
          micros(own, records));
      if (job.way == Way.SIDE_BY_SIDE && !job.isBaseline && !ratios.isEmpty()) {
        goals.atMost(MAX_SIDE_BY_SIDE, median(ratios), job.label() + " ÷ in turn");
      }
    });
    Conditions worst =
        runs.values().stream()
            .flatMap(Collection::stream)
            .map(Run::conditions)
            .max(Comparator.comparingDouble(Conditions::others))
            .orElseThrow();
    return format(
        "%s%n%d queues; %d rounds, but one run of the listener and of `--in-flight`; %s.",
        table, QUEUES, workload.rounds, worst.text());
  }

  private static String micros(List<Run> runs, int records) {
    ToDoubleFunction<ToDoubleFunction<Run>> each =
        part -> median(runs.stream().map(part::applyAsDouble).toList()) * 1e6 / records;
    return format(
        "%.0f, %.0f, %.0f, %.0f",
        each.applyAsDouble(Run::tool),
        each.applyAsDouble(Run::broker),
        each.applyAsDouble(Run::consumer),
        each.applyAsDouble(Run::database));
  }
}
