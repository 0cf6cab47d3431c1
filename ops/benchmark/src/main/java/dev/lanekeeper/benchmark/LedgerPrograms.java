package dev.lanekeeper.benchmark;

import dev.lanekeeper.benchmark.environment.BenchmarkEnvironment;
import dev.lanekeeper.benchmark.environment.CompilerPriority;
import dev.lanekeeper.benchmark.environment.JavaProcess;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;

/** A generated ledger, and the programs that send and consume it. Immutable. */
record LedgerPrograms(BenchmarkEnvironment environment, Workload workload, Path producerJar) {
  private static final int RECORDS_PER_ORDER = 10;

  void generate(int records) throws IOException, InterruptedException {
    output(
        producerJar,
        "generate",
        "--seed=1",
        "--format=csv",
        "--orders=" + records / RECORDS_PER_ORDER,
        "--operations=" + records,
        "--out=" + ledger());
  }

  String ledger() {
    return environment.file("ledger.csv").toString();
  }

  JavaProcess replay(String topic, int inFlight) throws IOException {
    return start(
        "replay",
        "-jar",
        producerJar.toString(),
        "replay",
        ledger(),
        "--endpoints=" + environment.endpoints(),
        "--topic=" + topic,
        "--in-flight=" + inFlight);
  }

  JavaProcess worker(Path jar, String topic, String url) throws IOException {
    return start(
        "worker",
        "-jar",
        jar.toString(),
        "run",
        "--handler=ledger",
        "--http-port=0",
        "--endpoints=" + environment.endpoints(),
        "--topic=" + topic,
        "--group=" + topic,
        "--db=" + url);
  }

  /** Starts a class of the benchmark with the endpoints, the topic and one further argument. */
  JavaProcess peer(Class<?> main, String topic, String argument) throws IOException {
    return start(
        main.getSimpleName(),
        "-cp",
        System.getProperty("java.class.path"),
        main.getName(),
        environment.endpoints(),
        topic,
        argument);
  }

  /** Throws unless the orders in a worker's database have the balances of the ledger. */
  void verify(Path workerJar, String topic, String url) throws IOException, InterruptedException {
    if (!output(workerJar, "orders", "--db=" + url, "--group=" + topic, "--output=json")
        .equals(output(producerJar, "balances", ledger(), "--output=json"))) {
      throw new IllegalStateException("the orders do not have the balances of the ledger");
    }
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
}
