package dev.lanekeeper.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class OutboxGroupPurgeTest {

  @Test
  void pauseGrowsWithTheWalkOnlyUpToAShareOfTheRetention() {
    OutboxGroupPurge purge = new OutboxGroupPurge("events", Duration.ofDays(20));

    assertThat(purge.pauseAfter(Duration.ofMinutes(1))).hasMinutes(10);
    assertThat(purge.pauseAfter(Duration.ofHours(5))).hasDays(1);
  }
}
