package dev.lanekeeper.benchmark;

import static dev.lanekeeper.benchmark.Table.format;

import java.util.ArrayList;
import java.util.List;

/** Compares the results of a run with their goals, and collects the misses. Not thread-safe. */
final class Goals {
  private final List<String> misses = new ArrayList<>();

  void atMost(double limit, double value, String figure) {
    check(value <= limit, value, figure, "at most", limit);
  }

  void atLeast(double limit, double value, String figure) {
    check(value >= limit, value, figure, "at least", limit);
  }

  private void check(boolean isMet, double value, String figure, String relation, double limit) {
    if (!isMet) {
      misses.add(format("missed: %s is %.3f; the goal is %s %s", figure, value, relation, limit));
    }
  }

  /** Returns one line for each missed goal. */
  List<String> misses() {
    return List.copyOf(misses);
  }
}
