package dev.lanekeeper.producer.split;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.send.Backoff;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class SplitLoopTest {
  private final QueuedConsumer broker = new QueuedConsumer();
  private final AtomicLong now = new AtomicLong();

  @Test
  void messageThatArrivedDuringAStallOfTheProcessIsSplit(@TempDir Path folder) throws Exception {
    SplitFixture fixture = new SplitFixture(folder);
    broker.afterAnswer =
        () -> {
          now.addAndGet(Duration.ofSeconds(20).toNanos());
          broker.add("handle", SplitFixture.THREE);
          broker.afterAnswer = () -> now.addAndGet(Duration.ofMillis(100).toNanos());
        };

    try (LedgerConsumer consumer =
        new LedgerConsumer(broker, Duration.ofHours(1), Duration.ofMinutes(1), now::get)) {
      new SplitLoop(
              consumer,
              fixture.splitter(),
              new UnorderedLedgers(fixture.bodies(), "split"),
              fixture.stop(),
              new Backoff("receiving", fixture.stop(), now::get),
              Set.of(),
              now::get)
          .run(Optional.of(Duration.ofSeconds(3)));
    }

    assertThat(broker.calls).containsExactly("acknowledge");
  }
}
