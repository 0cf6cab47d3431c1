package dev.lanekeeper.worker.operate.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.api.Fingerprint;
import dev.lanekeeper.worker.operate.outbox.GroupComparison.Move;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class GroupComparisonTest {
  private final GroupComparison group = new GroupComparison();

  @Test
  void rowThatWasSentAfterTheBackupStays() {
    OutboxEvent pending = event(1, "a", "a");
    group.addRow(pending, false);
    topicHas(pending, event(2, "lost", "lost"));

    assertThat(group.lastForgotten()).isEqualTo(2);
    assertThat(group.moves()).isEmpty();
  }

  @Test
  void unsentRowsMoveBehindTheForgottenMessagesWithTheirIds() {
    OutboxEvent first = event(1, "a", "a");
    OutboxEvent second = event(2, "b", "b");
    group.addRow(first, false);
    group.addRow(second, false);
    topicHas(event(1, "lost", "lost"));

    assertThat(group.moves())
        .containsExactly(new Move(2, 3, second.key(), false), new Move(1, 2, first.key(), false));
  }

  @Test
  void sentRowGetsANewIdThatTheNextRunRecognizes() {
    OutboxEvent lost = event(1, "lost", "lost");
    OutboxEvent first = event(1, "a", "a");
    OutboxEvent second = event(2, "b", "b");
    group.addRow(first, true);
    group.addRow(second, true);
    topicHas(lost, first, second);
    assertThat(group.moves())
        .containsExactly(
            new Move(2, 3, second.replacementKey(), true),
            new Move(1, 2, first.replacementKey(), true));

    GroupComparison next = new GroupComparison();
    next.addRow(event(2, first.replacementKey().id(), "a"), false);
    next.addRow(event(3, second.replacementKey().id(), "b"), false);
    Stream.of(lost, first, second).forEach(next::addMessage);

    assertThat(next.moves()).isEmpty();
  }

  @Test
  void idThatEqualsItsNumberIsReplaced() {
    OutboxEvent row = event(1, "1", "new");
    group.addRow(row, false);
    topicHas(event(1, "1", "lost"));

    assertThat(group.moves()).containsExactly(new Move(1, 2, row.replacementKey(), false));
  }

  @Test
  void repeatOfAForgottenEventKeepsItsId() {
    OutboxEvent repeat = event(1, "derived", "b");
    group.addRow(repeat, true);
    topicHas(event(1, "lost", "a"), event(2, "derived", "b"), repeat);

    assertThat(group.moves()).containsExactly(new Move(1, 3, repeat.key(), true));
  }

  private void topicHas(OutboxEvent... messages) {
    Stream.of(messages).forEach(group::addMessage);
  }

  private static OutboxEvent event(long sequence, String id, String body) {
    return new OutboxEvent(
        "A", sequence, new DedupKey("/outbox", id), Fingerprint.of(null, body.getBytes(UTF_8)));
  }
}
