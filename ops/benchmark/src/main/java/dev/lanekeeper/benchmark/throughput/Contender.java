package dev.lanekeeper.benchmark.throughput;

import java.util.List;

/** The consumers that are compared. Each inserts one row for each message. */
public enum Contender {
  LISTENER("classic ordered listener", Program.LISTENER),
  KNOWN_IDS("the same with a table of known ids", Program.LISTENER),
  FIFO("FIFO listener", Program.LISTENER),
  FIFO_KNOWN_IDS("FIFO listener with a table of known ids", Program.LISTENER),
  SINGLE("simple mode", Program.WORKER, "--handler=single"),
  SHARED("simple mode, shared transactions", Program.WORKER, "--handler=shared"),
  BATCH("simple mode, batch handler", Program.WORKER, "--handler=batch"),
  PUSH("push mode", Program.WORKER, "--handler=single", "--mode=push"),
  PUSH_SHARED("push mode, shared transactions", Program.WORKER, "--handler=shared", "--mode=push"),
  SINGLE_NO_LINGER(
      "simple mode, `--receive-linger 0`",
      Program.WORKER,
      "--handler=single",
      "--receive-linger=0"),
  PUSH_NO_LINGER(
      "push mode, `--receive-linger 0`",
      Program.WORKER,
      "--handler=single",
      "--mode=push",
      "--receive-linger=0"),
  PULL_SINGLE("pull mode", Program.WORKER, "--handler=single", "--mode=pull"),
  PULL_64("pull mode, 64 handlers", Program.WORKER, "--handler=single", "--mode=pull"),
  PULL_SHARED("pull mode, shared transactions", Program.WORKER, "--handler=shared", "--mode=pull"),
  PULL_BATCH("pull mode, batch handler", Program.WORKER, "--handler=batch", "--mode=pull"),
  SPRING("Spring, pull mode", Program.SERVICE),
  SPRING_BATCH(
      "Spring, pull mode, batch method", Program.SERVICE, "--spring.profiles.active=batch"),
  STEP_ONE("Spring, non-transactional", Program.SERVICE, "--spring.profiles.active=calling");

  enum Program {
    LISTENER,
    WORKER,
    SERVICE
  }

  private final String label;
  final Program program;
  final List<String> options;

  Contender(String label, Program program, String... options) {
    this.label = label;
    this.program = program;
    this.options = List.of(options);
  }

  public String label() {
    return label;
  }

  public boolean isListener() {
    return program == Program.LISTENER;
  }

  /** Returns whether the consumer has the RocketMQ 5 client, instead of the classic one. */
  public boolean usesProxy() {
    return this == FIFO
        || this == FIFO_KNOWN_IDS
        || (isWorker() && !options.contains("--mode=pull"));
  }

  public boolean isWorker() {
    return program == Program.WORKER;
  }

  public boolean hasLingerOff() {
    return options.contains("--receive-linger=0");
  }
}
