package dev.lanekeeper.producer.split;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.send.Backoff;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What {@code split} does with ledger messages that are delivered unordered. */
@Timeout(60)
class UnorderedSplitTest {
  private static final int ORDERED = 999;
  private static final int UNORDERED = 3;

  private final QueuedConsumer broker = new QueuedConsumer();
  private final SplitFixture fixture;

  UnorderedSplitTest(@TempDir Path folder) {
    fixture = new SplitFixture(folder);
  }

  @Test
  void nextOffsetIsSplitAndAGapIsSaved() throws Exception {
    deliver(ORDERED, 7, SplitFixture.CREATE);
    deliver(UNORDERED, 8, SplitFixture.OTHER);
    deliver(UNORDERED, 10, SplitFixture.ADD);

    assertThat(runUntilSaved(SplitFixture.ADD)).isEqualTo(new SplitCounts(2, 2, 0, 2));
    assertThat(broker.calls).hasSize(3).containsOnly("acknowledge");
  }

  @Test
  void wrongRecordIsSavedAndNotReturned() throws Exception {
    deliver(UNORDERED, 0, "{}");

    assertThat(runUntilSaved("{}")).isEqualTo(new SplitCounts(0, 0, 0, 1));
    assertThat(broker.calls).containsExactly("acknowledge");
  }

  private void deliver(int reviveQueue, int offset, String record) {
    broker.add("0 0 30000 " + reviveQueue + " 0 broker-a 0 " + offset, "[" + record + "]");
  }

  private SplitCounts runUntilSaved(String record) throws InterruptedException {
    try (LedgerConsumer consumer =
        new LedgerConsumer(broker, Duration.ofHours(1), Duration.ofMinutes(1), System::nanoTime)) {
      SplitLoop loop =
          new SplitLoop(
              consumer,
              fixture.splitter(),
              new UnorderedLedgers(fixture.bodies(), "split"),
              fixture.stop(),
              new Backoff("receiving", fixture.stop(), System::nanoTime),
              Set.of(),
              System::nanoTime);
      Path saved =
          loop.run(Optional.of(Duration.ZERO)).flatMap(SplitLoop.Termination::saved).orElseThrow();

      assertThat(saved).hasContent("[" + record + "]");
      assertThat(new UnorderedLedgers(fixture.bodies(), "split").findSaved()).contains(saved);
      assertThat(new UnorderedLedgers(fixture.bodies(), "other").findSaved()).isEmpty();
      return loop.counts();
    }
  }
}
