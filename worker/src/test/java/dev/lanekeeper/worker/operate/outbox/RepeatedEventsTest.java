package dev.lanekeeper.worker.operate.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.api.Fingerprint;
import dev.lanekeeper.worker.operate.outbox.LostEvents.Finding;
import java.util.List;
import org.junit.jupiter.api.Test;

class RepeatedEventsTest {
  private final RepeatedEvents events = new RepeatedEvents();

  @Test
  void eventThatWasRepeatedWithALaterNumberIsNoFinding() {
    events.addRow(event(2, "a", "trade"));
    events.addMessage(event(1, "a", "trade"));
    events.addMessage(event(2, "a", "trade"));

    assertThat(events.findings()).isEmpty();
  }

  @Test
  void lostEventsAreListedOnceAndInOrder() {
    OutboxEvent changed = event(1, "a", "first");
    OutboxEvent lost = event(2, "b", "trade");
    OutboxEvent repeat = event(3, "a", "second");
    events.addRow(repeat);
    List.of(lost, changed, lost, repeat).forEach(events::addMessage);

    assertThat(events.findings())
        .containsExactly(new Finding(changed, true), new Finding(lost, false));
  }

  @Test
  void eventThatAResyncHasSentAgainIsNoFinding() {
    OutboxEvent wrongNumber = event(1, "a", "trade");
    events.addRow(event(2, wrongNumber.replacementKey().id(), "trade"));
    events.addMessage(wrongNumber);

    assertThat(events.findings()).isEmpty();
  }

  private static OutboxEvent event(long sequence, String id, String body) {
    return new OutboxEvent(
        "A", sequence, new DedupKey("/outbox", id), Fingerprint.of(null, body.getBytes(UTF_8)));
  }
}
