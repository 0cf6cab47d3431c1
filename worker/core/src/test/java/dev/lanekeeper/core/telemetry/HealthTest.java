package dev.lanekeeper.core.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.core.gate.Gate;
import dev.lanekeeper.core.gate.Hindrance;
import org.junit.jupiter.api.Test;

class HealthTest {
  @Test
  void workerThatHasLostItsThreadsIsNotAlive() {
    Gate gate = new Gate();
    Health health = new Health(gate, () -> 0);
    gate.set(Hindrance.STARTING, false);
    assertThat(health.isAlive()).isTrue();

    health.setNeedsRestart(true);

    assertThat(health.isAlive()).isFalse();
  }
}
