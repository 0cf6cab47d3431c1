package dev.lanekeeper.benchmark;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import java.util.List;
import picocli.CommandLine.Option;

/**
 * The command-line options that set the size of a benchmark run. They are stored with the figures
 * in results.json, and do not change after initialization.
 */
@JsonAutoDetect(fieldVisibility = JsonAutoDetect.Visibility.ANY)
final class Workload {
  @Option(
      names = "--warm-up",
      defaultValue = "20000",
      description =
          "Messages that each consumer handles before it is measured: its JVM compiles for about as"
              + " many. The first tenth wait for a millisecond each.")
  int warmUp;

  @Option(
      names = "--messages",
      defaultValue = "6000",
      description = "Messages of each backlog that is measured.")
  int messages;

  @Option(
      names = "--waiting-messages",
      defaultValue = "1500",
      description = "The same in scenarios where handlers wait.")
  int waitingMessages;

  @Option(
      names = "--groups",
      defaultValue = "1000",
      description = "Message groups that they are spread over.")
  int groups;

  @Option(
      names = "--repetitions",
      defaultValue = "2",
      description = "How often everything is measured, with new processes.")
  int repetitions;

  @Option(
      names = "--rounds",
      defaultValue = "2",
      description = "How often the consumers take turns in each scenario, in each repetition.")
  int rounds;

  @Option(
      names = "--concurrency",
      defaultValue = "16",
      description = "Messages in work at once, in all but the loop.")
  int concurrency;

  @Option(names = "--queues", defaultValue = "16", description = "Queues of the topic.")
  int queues;

  @Option(
      names = "--rate",
      defaultValue = "50",
      description = "Messages a second while latency is measured.")
  int rate;

  @Option(
      names = "--steady-seconds",
      defaultValue = "6",
      description = "How long latency is measured.")
  int steadySeconds;

  @Option(
      names = "--heap",
      defaultValue = "512m",
      description = "The largest heap of each consumer.")
  String heap = "";

  @Option(
      names = "--worker-options",
      split = " ",
      description = "More options for Lanekeeper, in one word.")
  List<String> workerOptions = List.of();

  /** Returns the size of the backlog in this scenario. */
  int messages(Scenario scenario) {
    return scenario.pauseMillis() == 0 ? messages : waitingMessages;
  }

  /** Returns the number of messages in a latency measurement. */
  int steadyMessages() {
    return rate * steadySeconds;
  }

  /**
   * Returns whether the heap size is valid for {@code -Xmx}, such as {@code 512m} or {@code 2g}.
   */
  boolean hasValidHeap() {
    return heap.matches("[1-9][0-9]*[mg]");
  }
}
