package dev.lanekeeper.benchmark;

import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatNoException;

import dev.lanekeeper.benchmark.throughput.Topic.Entry;
import org.junit.jupiter.api.Test;

class CrashSeriesTest {
  @Test
  void killThatDelaysOnlyOneGroupIsRejected() {
    assertThatIllegalStateException()
        .isThrownBy(() -> CrashSeries.requireBlockedQueue(Crash.PUSH_KILLED, delaying(1)))
        .withMessageContaining("held no queue");
  }

  @Test
  void killThatDelaysTheGroupsOfAQueueCounts() {
    assertThatNoException()
        .isThrownBy(() -> CrashSeries.requireBlockedQueue(Crash.PUSH_KILLED, delaying(8)));
  }

  private static Waits delaying(int groups) {
    Waits waits = new Waits();
    for (int group = 0; group < 64; group++) {
      Entry entry = new Entry("g-" + group, 0);
      waits.sent(entry, 0);
      waits.seen(entry, group < groups ? 10 : 0.1);
    }
    return waits;
  }
}
