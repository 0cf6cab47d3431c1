package dev.lanekeeper.benchmark;

import static dev.lanekeeper.benchmark.Table.format;
import static dev.lanekeeper.benchmark.Table.spread;

import dev.lanekeeper.benchmark.environment.BenchmarkEnvironment;
import dev.lanekeeper.benchmark.environment.JavaProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.json.JsonMapper;

/**
 * Measures the send rate of the producer tool with 1 and with 64 messages in flight, and separately
 * the rate at which it reads and validates a file.
 *
 * @param jar the path of producer-tool.jar
 */
record ProducerSeries(BenchmarkEnvironment environment, Workload workload, Path jar) {
  private static final int RECORDS_TO_READ = 1_000_000;

  /** Runs the measurements, and returns the results as a Markdown table. */
  String run() throws IOException, InterruptedException {
    Path sent = generate("sent.csv", workload.messages);
    Path read = generate("read.csv", RECORDS_TO_READ);
    List<Double> oneByOne = new ArrayList<>();
    List<Double> inFlight = new ArrayList<>();
    List<Double> ratios = new ArrayList<>();
    List<Double> readPerSecond = new ArrayList<>();
    for (int repetition = 0; repetition < workload.repetitions; repetition++) {
      if (repetition % 2 == 0) { // Alternate the order of the two runs, to avoid a bias.
        oneByOne.add(send(sent, 1));
        inFlight.add(send(sent, 64));
      } else {
        inFlight.add(send(sent, 64));
        oneByOne.add(send(sent, 1));
      }
      ratios.add(inFlight.get(repetition) / oneByOne.get(repetition));
      long begin = System.nanoTime();
      runTool("validate", read.toString());
      readPerSecond.add(RECORDS_TO_READ * 1e9 / (System.nanoTime() - begin));
      environment.report("repetition %d of %d is done", repetition + 1, workload.repetitions);
    }
    Table table =
        new Table(
            "64 in flight ÷ one at a time | one at a time, messages/s"
                + " | 64 in flight, messages/s | records/s, read and checked");
    table.row(
        spread("%.2f", ratios),
        spread("%,.0f", oneByOne),
        spread("%,.0f", inFlight),
        spread("%,.0f", readPerSecond));
    return table.below(
        format(
            "%,d records of %,d orders, %d repetitions; %s.",
            workload.messages,
            workload.groups,
            workload.repetitions,
            environment.conditions().text()));
  }

  private Path generate(String name, int operations) throws IOException, InterruptedException {
    Path file = environment.file(name);
    runTool(
        "generate",
        "--orders=" + Math.min(workload.groups, operations),
        "--operations=" + operations,
        "--seed=1",
        "--out=" + file);
    return file;
  }

  /** Sends the file and returns the messages per second that the tool reports. */
  private double send(Path file, int inFlight) throws IOException, InterruptedException {
    String summary =
        runTool(
            "replay",
            file.toString(),
            "--endpoints=" + environment.endpoints(),
            "--topic=" + environment.createTopic(workload.queues),
            "--in-flight=" + inFlight,
            "--output=json");
    return JsonMapper.shared().readTree(summary).path("per_second").asDouble();
  }

  private String runTool(String... arguments) throws IOException, InterruptedException {
    return JavaProcess.run(jar, environment.file("tool.log"), arguments);
  }
}
