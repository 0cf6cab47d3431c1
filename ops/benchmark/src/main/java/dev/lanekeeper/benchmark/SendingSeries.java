package dev.lanekeeper.benchmark;

import static dev.lanekeeper.benchmark.Table.format;

import dev.lanekeeper.benchmark.environment.BenchmarkEnvironment;
import dev.lanekeeper.benchmark.environment.JavaProcess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/** Compares the producer tool's serial sending with a {@link SendLoop}. */
record SendingSeries(
    BenchmarkEnvironment environment, Workload workload, Path producerJar, Goals goals) {
  private static final double MIN_RATIO = 0.9;

  /** Times whole processes in turns, after one that warms the broker up. */
  String run(int records) throws Exception {
    LedgerPrograms programs = new LedgerPrograms(environment, workload, producerJar);
    programs.generate(records);
    String topic = environment.createTopic(workload.queues);
    Callable<JavaProcess> tool = () -> programs.replay(topic, 1);
    Callable<JavaProcess> loop = () -> programs.peer(SendLoop.class, topic, programs.ledger());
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
    goals.atLeast(MIN_RATIO, Table.median(ratios), "serial sending ÷ a bare loop");
    return format(
        "Serial sending: %,.0f records a second, %s of a bare loop; %s.",
        Table.median(rates), Table.spread("%.2f", ratios), environment.conditions().text());
  }

  private static double seconds(Callable<JavaProcess> program) throws Exception {
    long start = System.nanoTime();
    try (JavaProcess process = program.call()) {
      process.awaitSuccess();
    }
    return (System.nanoTime() - start) / 1e9;
  }
}
