package dev.lanekeeper.benchmark.consumer;

/**
 * The ways in which the benchmark slows down or fails some message groups, to measure the effect on
 * the others. The benchmark runs them in the order of declaration.
 */
public enum Disturbance {
  HEALTHY("all healthy"),
  FLAKY("2 % fail for a second"),
  SLOW("2 % take 2 s"),
  /** One group gets 20 messages per second, but its handler can process only 10. */
  HOT("one hot group"),
  /**
   * Some messages always fail. Runs last, because they block the hand-written listener permanently.
   */
  POISON("2 % always fail");

  private final String label;

  Disturbance(String label) {
    this.label = label;
  }

  public String label() {
    return label;
  }

  /** Returns whether the message with this number is one of those that are slow or fail. */
  public boolean affects(int number) {
    return switch (this) {
      case HEALTHY -> false;
      case FLAKY, SLOW, POISON -> number % 50 == 25;
      case HOT -> number % 5 == 0;
    };
  }
}
