package dev.lanekeeper.benchmark;

import java.util.List;
import picocli.CommandLine.Option;

/**
 * The command-line options that set the size of a benchmark run. They do not change after
 * initialization.
 */
final class Workload {
  @Option(
      names = "--warm-up",
      defaultValue = "6000",
      description = "Messages that warm up each consumer of --isolation, --live and --sizing.")
  int warmUp;

  @Option(
      names = "--warm-up-seconds",
      defaultValue = "300",
      description =
          "The longest warm-up of a consumer. It ends earlier when the JIT compilers are quiet.")
  int warmUpSeconds;

  @Option(names = "--groups", defaultValue = "1000", description = "The number of message groups.")
  int groups;

  @Option(
      names = "--rounds",
      defaultValue = "3",
      description = "How often the consumers take turns.")
  int rounds;

  @Option(names = "--concurrency", defaultValue = "16", description = "Messages processed at once.")
  int concurrency;

  @Option(names = "--queues", defaultValue = "16", description = "Queues of the topic.")
  int queues;

  @Option(
      names = "--steady-seconds",
      defaultValue = "20",
      description = "How long a round or a measurement of latency lasts.")
  int steadySeconds;

  @Option(
      names = "--heap",
      defaultValue = "512m",
      description = "The maximum heap size of each consumer.")
  String heap = "";

  @Option(
      names = "--worker-options",
      split = " ",
      description = "Additional options for Lanekeeper's workers, as one quoted argument.")
  List<String> workerOptions = List.of();

  /**
   * Returns whether the heap size is valid for {@code -Xmx}, such as {@code 512m} or {@code 2g}.
   */
  boolean hasValidHeap() {
    return heap.matches("[1-9][0-9]*[mg]");
  }
}
