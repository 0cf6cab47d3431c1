package dev.lanekeeper.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BlockedGroupsTest {
  private long now = Long.MAX_VALUE - 5; // A monotonic clock may overflow.
  private final BlockedGroups groups = new BlockedGroups(() -> now);

  @Test
  void blockedGroupIsCheckedAgainAfterADelay() {
    groups.block(row(2), "its tag");

    assertThat(groups.excluded()).containsExactly("A");
    now += Duration.ofSeconds(29).toNanos();
    assertThat(groups.excluded()).containsExactly("A");
    now += Duration.ofSeconds(2).toNanos();
    assertThat(groups.excluded()).isEmpty();
    assertThat(groups.count()).isEqualTo(1);
  }

  @Test
  void groupContinuesOnceItsRowIsSent() {
    groups.block(row(2), "its tag");
    groups.unblock(row(2));

    assertThat(groups.excluded()).isEmpty();
    assertThat(groups.count()).isZero();
  }

  private static OutboxRow row(long sequence) {
    return new OutboxRow(
        sequence,
        "A",
        sequence,
        sequence - 1,
        "/s",
        "1",
        "t",
        Optional.empty(),
        Optional.empty(),
        "application/json",
        Optional.empty(),
        false,
        Optional.empty(),
        new byte[1]);
  }
}
