package dev.lanekeeper.benchmark.throughput;

import java.util.List;

/** The consumers whose throughput is compared. Each inserts one row for each message. */
public enum Contender {
  LISTENER("classic ordered listener", 0, 0),
  KNOWN_IDS("the same with a table of known ids", 0, 0),
  SINGLE("worker.jar", 0.5, 0, "--handler=single"),
  LIBRARY("library", 0, 0),
  SPRING("Spring service", 0, 0),
  SHARED("shared transactions", 1.1, 0, "--handler=shared"),
  BATCH("batch handler", 1.5, 2, "--handler=batch"),
  PULL_SINGLE("pull mode", 0.6, 0, "--handler=single", "--mode=pull"),
  PULL_SHARED("pull mode, shared transactions", 1.7, 0, "--handler=shared", "--mode=pull"),
  PULL_BATCH("pull mode, batch handler", 2.5, 5, "--handler=batch", "--mode=pull"),
  CALLING_LISTENER("classic ordered listener, with a call", 0, 0),
  STEP_ONE("Spring service in step 1, with a call", 0, 0),
  BASELINE("worker.jar of --baseline", 0, 0, "--handler=single");

  private final String label;
  private final double goal;
  private final double oneGroupGoal;
  private final List<String> workerOptions;

  Contender(String label, double goal, double oneGroupGoal, String... workerOptions) {
    this.label = label;
    this.goal = goal;
    this.oneGroupGoal = oneGroupGoal;
    this.workerOptions = List.of(workerOptions);
  }

  public String label() {
    return label;
  }

  /** Returns the goal for its throughput divided by the listener's; 0 if it has none. */
  public double goal(boolean hasOneGroup) {
    return hasOneGroup ? oneGroupGoal : goal;
  }

  public boolean isListener() {
    return this == LISTENER || this == KNOWN_IDS || this == CALLING_LISTENER;
  }

  /** Returns the options of {@code worker.jar}; none if another program runs. */
  List<String> workerOptions() {
    return workerOptions;
  }
}
