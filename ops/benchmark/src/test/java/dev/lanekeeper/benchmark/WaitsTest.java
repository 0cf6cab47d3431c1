package dev.lanekeeper.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.benchmark.throughput.Topic.Entry;
import org.junit.jupiter.api.Test;

class WaitsTest {
  private final Waits waits = new Waits();

  @Test
  void waitCountsFromTheRestartUntilTheRowIsFirstSeen() {
    waits.sent(new Entry("earlier", 0), 0);
    waits.sent(new Entry("a", 0), 1);
    waits.seen(new Entry("earlier", 0), 9);
    waits.restart(10);
    waits.seen(new Entry("a", 0), 13);
    waits.seen(new Entry("a", 0), 20);

    assertThat(waits.longest()).containsExactly(3.0);
  }

  @Test
  void backlogLastsUntilTheLastLateMessageIsSeen() {
    waits.restart(10);
    waits.sent(new Entry("a", 0), 12);
    assertThat(waits.calm(29)).isZero();

    waits.seen(new Entry("a", 0), 30);
    waits.sent(new Entry("a", 1), 31);
    waits.seen(new Entry("a", 1), 31.5);

    assertThat(waits.untilBacklogIsGone()).isEqualTo(20);
    assertThat(waits.calm(35)).isEqualTo(5);
  }
}
