package dev.lanekeeper.core.process;

import static dev.lanekeeper.testing.Messages.sentTo;
import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.Messages.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.InboxBody;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.store.consumer.ConsumerRules;
import dev.lanekeeper.core.store.consumer.Rule;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.queue.SettledOffsets;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestDelivery;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What the database keeps of a message that is acknowledged without being applied. */
class SettledRowsTest {
  @AutoClose
  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.H2, OnExhausted.PARK, FirstSequence.ONE);

  /** An acknowledged offset without a record counts as a lost commit, which stops all workers. */
  @Test
  void offsetOfEveryMessageThatIsNotAppliedIsRecorded() {
    fixture.process(sentTo("a:0", 1, sequenced("A", 1)), TestDelivery.repeated());
    fixture.process(sentTo("a:0", 2, sequenced("A", 1)));
    fixture.process(sentTo("a:0", 3, sequenced("A", 3)));
    fixture.process(sentTo("a:0", 4, sequenced("A", 1, "{}")));

    assertThat(fixture.query("select queue_offset from settled_offset order by 1"))
        .contains("2", "3", "4");
  }

  /** Two transactions that record the same offsets in different orders would deadlock. */
  @Test
  void offsetsAreInsertedInOneOrder() {
    List<RawMessage> messages =
        List.of(
            sentTo("a:1", 1, sequenced("A", 1)),
            sentTo("a:0", 10, sequenced("B", 1)),
            sentTo("a:0", 9, sequenced("C", 1)));
    try (ProcessingFixture postgres =
        new ProcessingFixture(DatabaseProduct.POSTGRESQL, OnExhausted.PARK, FirstSequence.ONE)) {
      postgres
          .database()
          .jdbi()
          .useTransaction(handle -> SettledOffsets.recordAll(handle, "shop", messages));

      assertThat(postgres.query("select queue_offset from settled_offset order by ctid"))
          .containsExactly("9", "10", "1");
    }
  }

  @Test
  void onlyAppliedAndIgnoredMessagesLoseTheirBodies() {
    fixture.setInboxBody(InboxBody.HASH);
    fixture.uses(
        ConsumerRules.DEFAULT.with(Rule.SEQUENCE_RULE, "rising").with(Rule.IGNORE_TYPES, "ping"));

    fixture.process(sequenced("A", 7), TestDelivery.repeated());
    fixture.process(with(sequenced("A", 8), "CE_type", "ping"));
    fixture.process(sequenced("A", 3));

    assertThat(fixture.query("select fate from inbox")).hasSize(3);
    assertThat(fixture.query("select fate from inbox where body is not null"))
        .containsExactly("stale");
  }

  /** Otherwise a message that is sent again after a purge would find its attempts used up. */
  @ParameterizedTest
  @EnumSource
  void attemptsOfAMessageThatIsGivenUpAreForgotten(OnExhausted policy) {
    try (ProcessingFixture failing =
        new ProcessingFixture(DatabaseProduct.H2, policy, FirstSequence.ONE)) {
      failing.handlerFails();

      failing.processWithRetries(sequenced("A", 1));

      assertThat(failing.query("select event_id from attempt")).isEmpty();
    }
  }
}
