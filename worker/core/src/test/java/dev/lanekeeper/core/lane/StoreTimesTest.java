package dev.lanekeeper.core.lane;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.Envelope;
import dev.lanekeeper.core.process.MessageLease;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.store.GroupKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StoreTimesTest {
  private static final Instant BORN = Instant.parse("2027-01-01T00:00:00Z");
  private static final Instant STORED = BORN.plusSeconds(1);

  private long nanos;
  private final StoreTimes times = new StoreTimes(() -> nanos);

  @Test
  void messageThatIsNotLookedUpIsForgottenOnceItWouldBeLateAnyway() {
    defer("finished");
    defer("waiting");
    nanos += Duration.ofMinutes(5).toNanos();
    defer("later");
    assertThat(find("waiting")).contains(STORED);

    nanos += Duration.ofMinutes(5).toNanos();
    defer("last");

    assertThat(find("finished")).isEmpty();
    assertThat(find("waiting")).contains(STORED);
    assertThat(find("later")).contains(STORED);
  }

  @Test
  void leastRecentlyUsedOfMoreThanTenThousandIsForgotten() {
    defer("waiting");
    IntStream.range(1, 10_000).forEach(number -> defer("group-" + number));
    assertThat(find("waiting")).contains(STORED);

    defer("last");

    assertThat(find("group-1")).isEmpty();
    assertThat(find("group-2")).contains(STORED);
    assertThat(find("waiting")).contains(STORED);
  }

  private void defer(String group) {
    RawMessage raw =
        new RawMessage("topic", group, null, "", Map.of(), new byte[0], "id", 1, BORN)
            .withStoredAt(Optional.of(STORED));
    times.ended(
        Envelope.of(key(group), raw, MessageLease.unlimited(), /* isSuspect= */ false),
        new Outcome.Deferred());
  }

  private Optional<Instant> find(String group) {
    return times.find(key(group), BORN);
  }

  private static GroupKey key(String group) {
    return new GroupKey("consumers", "topic", group);
  }
}
