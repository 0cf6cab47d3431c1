package dev.lanekeeper.benchmark;

import static dev.lanekeeper.benchmark.Table.format;

import dev.lanekeeper.benchmark.environment.BenchmarkEnvironment;
import dev.lanekeeper.benchmark.environment.CompilerPriority;
import dev.lanekeeper.benchmark.environment.JavaProcess;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * Measures the main job: a ledger on its way from the producer tool to the worker's ledger handler.
 */
record LedgerSeries(
    BenchmarkEnvironment environment,
    Workload workload,
    Path producerJar,
    Path workerJar,
    Goals goals) {
  private static final double MIN_SEND_RATIO = 0.9;
  private static final double MAX_GROWTH = 1.2;

  private record Job(double microsPerRecord, double producerMib, double workerMib) {}

  /** Returns a Markdown table. Further ledgers are compared with the first one. */
  String run(List<DatabaseProduct> products, List<Integer> sizes) throws Exception {
    for (int records : sizes) {
      output(
          producerJar,
          "generate",
          "--seed=1",
          "--format=jsonl",
          "--orders=" + workload.groups,
          "--operations=" + records,
          "--out=" + ledger(records));
    }
    String sending = compareSending(sizes.get(0));
    Table table =
        new Table("database | records | seconds | µs for each | MiB of heap: tool, worker");
    for (DatabaseProduct product : products) {
      Job first = null;
      for (int records : sizes) {
        Job job = measure(product, records);
        first = first == null ? job : first;
        String name = Deployment.displayName(product);
        environment.report(
            "%s, %,d records: %s; %s", name, records, job, environment.conditions().text());
        table.row(
            name,
            format("%,d", records),
            format("%.0f", job.microsPerRecord * records / 1e6),
            format("%.0f", job.microsPerRecord),
            format("%.0f, %.0f", job.producerMib, job.workerMib));
        goals.atMost(
            MAX_GROWTH,
            job.microsPerRecord / first.microsPerRecord,
            name + ", growth of the time for each record");
        goals.atMost(
            MAX_GROWTH,
            Math.max(job.producerMib / first.producerMib, job.workerMib / first.workerMib),
            name + ", growth of the heap");
      }
    }
    return table.below(sending + " " + environment.conditions().text() + ".");
  }

  /** Times whole processes in turns, after one that warms the broker up. */
  private String compareSending(int records) throws Exception {
    String topic = environment.createTopic(workload.queues);
    Callable<JavaProcess> tool = () -> replay(topic, records);
    Callable<JavaProcess> loop =
        () ->
            start(
                "loop",
                "-cp",
                System.getProperty("java.class.path"),
                SendLoop.class.getName(),
                environment.endpoints(),
                topic,
                ledger(records));
    seconds(tool);
    List<Double> ratios = new ArrayList<>();
    List<Double> rates = new ArrayList<>();
    for (int round = 1; round <= workload.rounds; round++) {
      double loopSeconds = seconds(loop);
      double toolSeconds = seconds(tool);
      environment.report(
          "round %d: the loop takes %.1f s, the tool %.1f s", round, loopSeconds, toolSeconds);
      ratios.add(loopSeconds / toolSeconds);
      rates.add(records / toolSeconds);
    }
    goals.atLeast(MIN_SEND_RATIO, Table.median(ratios), "serial sending ÷ a bare loop");
    return format(
        "Serial sending: %,.0f records a second, %s of a bare loop.",
        Table.median(rates), Table.spread("%.2f", ratios));
  }

  /** Measures from the start of the tool to the last acknowledgement of a running worker. */
  private Job measure(DatabaseProduct product, int records) throws Exception {
    String topic = environment.createTopic(workload.queues);
    String idleGroup = environment.createGroup(); // Its lag is the number of sent records.
    String database =
        "--db="
            + (product == DatabaseProduct.H2
                ? "jdbc:h2:file:" + environment.file(topic)
                : environment.createDatabase(product, topic));
    try (JavaProcess worker =
        start(
            topic,
            "-jar",
            workerJar.toString(),
            "run",
            "--http-port=0",
            "--endpoints=" + environment.endpoints(),
            "--topic=" + topic,
            "--group=" + topic,
            database)) {
      worker.await(() -> Files.readString(worker.log()).contains("receiving:"));
      long start = System.nanoTime();
      double producerMib;
      try (JavaProcess tool = replay(topic, records)) {
        tool.await(() -> environment.lag(idleGroup, topic) >= records / 2);
        producerMib = tool.liveHeapMib();
        tool.awaitSuccess();
      }
      worker.await(() -> environment.lag(topic, topic) == 0);
      Job job =
          new Job((System.nanoTime() - start) / 1e3 / records, producerMib, worker.liveHeapMib());
      if (!output(workerJar, "orders", database, "--group=" + topic, "--output=json")
          .equals(output(producerJar, "balances", ledger(records), "--output=json"))) {
        throw new IllegalStateException("the orders do not have the balances of the ledger");
      }
      return job;
    }
  }

  private String ledger(int records) {
    return environment.file(records + ".jsonl").toString();
  }

  private JavaProcess replay(String topic, int records) throws IOException {
    return start(
        "replay",
        "-jar",
        producerJar.toString(),
        "replay",
        ledger(records),
        "--endpoints=" + environment.endpoints(),
        "--topic=" + topic);
  }

  private JavaProcess start(String name, String... arguments) throws IOException {
    List<String> all = JavaProcess.consumerOptions(workload.heap);
    Collections.addAll(all, arguments);
    return JavaProcess.start(
        environment.file(name + ".log"), Redirect.DISCARD, CompilerPriority.NORMAL, all);
  }

  private String output(Path jar, String... arguments) throws IOException, InterruptedException {
    return JavaProcess.run(jar, environment.file(arguments[0] + ".log"), arguments);
  }

  private static double seconds(Callable<JavaProcess> program) throws Exception {
    long start = System.nanoTime();
    try (JavaProcess process = program.call()) {
      process.awaitSuccess();
    }
    return (System.nanoTime() - start) / 1e9;
  }
}
