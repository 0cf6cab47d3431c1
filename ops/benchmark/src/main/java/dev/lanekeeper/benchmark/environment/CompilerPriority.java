package dev.lanekeeper.benchmark.environment;

import java.util.List;

/** The scheduling priority of the JIT compiler threads in the JVMs that the benchmark starts. */
public enum CompilerPriority {
  /** For measuring latency. Compiler threads with a higher priority would delay messages. */
  NORMAL,
  /**
   * For measuring throughput; takes effect only for root. At normal priority, the compilers compete
   * with busy application threads, and warming up takes 100,000 messages.
   */
  HIGH;

  List<String> options() {
    return this == HIGH
        ? List.of("-XX:ThreadPriorityPolicy=1", "-XX:CompilerThreadPriority=-15")
        : List.of();
  }
}
