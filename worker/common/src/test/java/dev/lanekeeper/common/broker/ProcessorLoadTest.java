package dev.lanekeeper.common.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class ProcessorLoadTest {
  private double load = 0.9;
  private long now;
  private final ProcessorLoad processors = new ProcessorLoad(() -> load, () -> now);

  @Test
  void loadIsSampledOnceASecond() {
    assertThat(processors.isSaturated()).isTrue();

    load = 0.5;
    assertThat(processors.isSaturated()).isTrue();

    now += Duration.ofSeconds(1).toNanos();
    assertThat(processors.isSaturated()).isFalse();
  }
}
