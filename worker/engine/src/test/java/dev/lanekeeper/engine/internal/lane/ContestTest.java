package dev.lanekeeper.engine.internal.lane;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class ContestTest {

  private final Contest contest = new Contest(0);
  private long seconds;

  @Test
  void fasterWayIsUsedAlmostAlwaysAndAChangeIsNoticed() {
    assertThat(secondsWithBatches(3000, 1000)).isGreaterThan(290);
    secondsWithBatches(100, 1000);
    assertThat(secondsWithBatches(100, 1000)).isBetween(1, 10);
  }

  /** Runs for five minutes with the given rates. */
  private int secondsWithBatches(int ofBatches, int ofSingles) {
    int count = 0;
    for (int round = 0; round < 300; round++) {
      count += contest.usesBatches() ? 1 : 0;
      contest.count(
          contest.usesBatches() ? ofBatches : ofSingles, Duration.ofSeconds(++seconds).toNanos());
    }
    return count;
  }
}
