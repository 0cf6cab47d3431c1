package dev.lanekeeper.engine.internal.lane;

import java.time.Duration;

/**
 * Finds out whether batches or single messages have the higher throughput. It uses the faster way,
 * and tries the other for a second at growing intervals. Not thread-safe.
 */
final class Contest {

  private static final Duration ROUND = Duration.ofSeconds(1);
  private static final int MAX_ROUNDS_BETWEEN_TRIALS = 64;

  private boolean usesBatches = true;
  private int roundsBetweenTrials = 2;

  /** Zero during a trial. */
  private int roundsUntilTrial = roundsBetweenTrials;

  private double lastRate;
  private long roundStart;
  private long finished;

  Contest(long now) {
    this.roundStart = now;
  }

  boolean usesBatches() {
    return usesBatches;
  }

  /** Counts finished messages. */
  void count(int messages, long now) {
    finished += messages;
    if (now - roundStart < ROUND.toNanos()) {
      return;
    }
    double rate = (double) finished / (now - roundStart);
    if (roundsUntilTrial == 0) {
      endTrial(rate > lastRate);
    } else if (--roundsUntilTrial == 0) {
      usesBatches = !usesBatches;
    }
    lastRate = rate;
    roundStart = now;
    finished = 0;
  }

  private void endTrial(boolean wasFaster) {
    if (wasFaster) {
      roundsBetweenTrials = 2;
    } else {
      usesBatches = !usesBatches;
      roundsBetweenTrials = Math.min(4 * roundsBetweenTrials, MAX_ROUNDS_BETWEEN_TRIALS);
    }
    roundsUntilTrial = roundsBetweenTrials;
  }
}
