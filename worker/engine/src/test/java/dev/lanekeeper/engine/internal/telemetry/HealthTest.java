package dev.lanekeeper.engine.internal.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HealthTest {
  @Test
  void workerThatHasLostItsThreadsIsNotAlive() {
    Health health = new Health(() -> false, () -> false, () -> false, () -> 0);
    health.receiving();
    assertThat(health.isAlive()).isTrue();

    health.setNeedsRestart(true);

    assertThat(health.isAlive()).isFalse();
  }
}
