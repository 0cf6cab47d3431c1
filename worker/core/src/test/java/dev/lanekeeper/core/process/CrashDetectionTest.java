package dev.lanekeeper.core.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.testing.Messages;
import dev.lanekeeper.testing.ProcessingFixture;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CrashDetectionTest {
  private static final Outcome APPLIED = new Outcome.Applied(false);

  private Set<String> crashed = Set.of("first");
  private final CrashDetection detection = new CrashDetection(System::nanoTime, () -> crashed, 2);

  @Test
  void onlyTheFirstUnfinishedShipmentOfEachQueueIsSuspected() {
    assertThat(
            Stream.of(
                    new Outcome.Duplicate(Optional.empty(), false),
                    new Outcome.Unprocessed(),
                    APPLIED,
                    APPLIED,
                    APPLIED)
                .map(outcome -> isSuspect("a/0", outcome)))
        .containsExactly(true, true, true, true, false);
    assertThat(isSuspect("a/1", APPLIED)).isTrue();
  }

  @Test
  void eachFurtherCrashHasItsOwnSuspects() {
    isSuspect("a/0", APPLIED);
    isSuspect("a/0", APPLIED);

    crashed = Set.of("first", "second");

    assertThat(isSuspect("a/0", APPLIED)).isTrue();
  }

  private boolean isSuspect(String queue, Outcome outcome) {
    RawMessage message = Messages.sentTo(queue, 0, Messages.unsequenced("A", "1"));
    boolean isSuspect =
        detection
            .delivered(ProcessingFixture.key("A"), message, () -> true, CrashDetection.Past.UNKNOWN)
            .isSuspect();
    detection.ended(message, outcome);
    return isSuspect;
  }
}
