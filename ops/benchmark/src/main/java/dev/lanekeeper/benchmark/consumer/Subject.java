package dev.lanekeeper.benchmark.consumer;

import java.util.List;

/** The kinds of consumer that the isolation series compares. */
public enum Subject {
  B("classic ordered listener"),
  D("Lanekeeper, push", "--mode=push"),
  E("Lanekeeper, simple", "--mode=simple"),
  F("FIFO listener"),
  P("Lanekeeper, pull", "--mode=pull"),
  PULL_SHARED(
      "Lanekeeper, pull, shared transactions", "--mode=pull", "--messages-per-transaction=32"),
  PULL_BATCH("Lanekeeper, pull, batch handler", "--mode=pull");

  private final String label;
  private final List<String> workerOptions;

  Subject(String label, String... workerOptions) {
    this.label = label;
    this.workerOptions = List.of(workerOptions);
  }

  /** Returns the display name. */
  public String label() {
    return label;
  }

  public boolean isLanekeeper() {
    return !workerOptions.isEmpty();
  }

  /** Returns whether it connects to the NameServer instead of the proxy. */
  public boolean pulls() {
    return this != D && this != E && this != F;
  }

  /** Returns the worker's command-line options; empty for hand-written consumers. */
  List<String> workerOptions() {
    return workerOptions;
  }
}
