package dev.lanekeeper.benchmark.consumer;

import java.util.List;
import java.util.Locale;

/**
 * The subjects of the benchmark: the kinds of consumer that it compares, each identified by a
 * letter.
 */
public enum Subject {
  A("listener that does nothing"),
  B("hand-written listener"),
  C("textbook loop"),
  D("Lanekeeper, push", "--mode=push"),
  E("Lanekeeper, simple", "--mode=simple"),
  F("Lanekeeper, push, unshared", "--mode=push", "--messages-per-transaction=1"),
  G("Lanekeeper, simple, unshared", "--mode=simple", "--messages-per-transaction=1");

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

  /** Returns the display name, prefixed with the subject's letter. */
  public String title() {
    return "(" + name().toLowerCase(Locale.ROOT) + ") " + label;
  }

  public boolean isLanekeeper() {
    return !workerOptions.isEmpty();
  }

  public boolean usesDatabase() {
    return this != A;
  }

  /** Returns the worker's command-line options; empty for hand-written consumers. */
  List<String> workerOptions() {
    return workerOptions;
  }
}
