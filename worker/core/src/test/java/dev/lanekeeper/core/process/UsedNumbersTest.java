package dev.lanekeeper.core.process;

import static dev.lanekeeper.testing.Messages.inTopic;
import static dev.lanekeeper.testing.Messages.last;
import static dev.lanekeeper.testing.Messages.sentTo;
import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.Messages.unsequenced;
import static dev.lanekeeper.testing.Messages.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.store.consumer.ConsumerRules;
import dev.lanekeeper.core.store.consumer.Rule;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.held.Reason;
import dev.lanekeeper.core.store.inbox.Fate;
import dev.lanekeeper.testing.ProcessingFixture;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Messages whose sequence number the group has passed, or cannot accept yet. */
class UsedNumbersTest {
  @AutoClose
  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.H2, OnExhausted.PARK, FirstSequence.ONE);

  @ParameterizedTest
  @CsvSource({"consecutive, DUPLICATE", "rising, STALE"})
  void lastMessageIsNeitherAppliedNorHeldAfterItsInboxRowIsPurged(String rule, Fate fate) {
    use(rule);
    fixture.process(sequenced("A", 1));
    fixture.execute("delete from inbox");

    assertThat(fixture.process(sequenced("A", 1)))
        .isInstanceOfSatisfying(Outcome.Settled.class, it -> assertThat(it.fate()).isEqualTo(fate));

    assertThat(fixture.effects("A")).containsExactly("1");
  }

  @Test
  void newerEventWithAPurgedNumberIsNoDuplicate() {
    fixture.process(sentTo("a:0", 1, sequenced("A", 1)));
    fixture.execute("delete from inbox");

    assertThat(fixture.process(sentTo("a:0", 2, with(sequenced("A", 1), "CE_id", "other"))))
        .isEqualTo(new Outcome.Parked(Fate.CONFLICT, Reason.CONFLICT));
  }

  @ParameterizedTest
  @ValueSource(strings = {"consecutive", "rising"})
  void batchDoesNotStartAPurgedGroupAgain(String rule) {
    use(rule);
    fixture.process(sequenced("A", 1));
    fixture.process(sequenced("A", 2));
    fixture.execute("delete from inbox");

    assertThat(fixture.applyTogether(List.of(sequenced("A", 1), sequenced("B", 1)))).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"1, false", "any, true"})
  void batchStartsANewGroupOnlyWithANumberThatMayBeFirst(String first, boolean isApplied) {
    fixture.uses(ConsumerRules.DEFAULT.with(Rule.FIRST_SEQUENCE, first));

    assertThat(fixture.applyTogether(List.of(sequenced("A", 5), sequenced("A", 6))))
        .isEqualTo(isApplied);
  }

  @Test
  void redriveContinuesAfterAStaleMessage() {
    use("rising");
    park(sequenced("A", 7));
    fixture.process(sequenced("A", 3));
    fixture.process(sequenced("A", 8));

    fixture.redrive("A");

    assertThat(fixture.effects("A")).containsExactly("7", "8");
  }

  @Test
  void duplicateFromAnotherTopicMakesNoHeldMessageStale() {
    use("rising");
    fixture.process(inTopic("old", sequenced("A", 9)));
    park(sequenced("A", 5));

    assertThat(fixture.process(sequenced("A", 9))).isInstanceOf(Outcome.Duplicate.class);
    fixture.redrive("A");

    assertThat(fixture.effects("A")).containsExactly("9", "5");
  }

  @Test
  void duplicateFromAnotherTopicDoesNotEndAParkedGroup() {
    fixture.process(inTopic("old", last("A", 1)));
    park(unsequenced("A", "head"));

    assertThat(fixture.process(last("A", 1))).isInstanceOf(Outcome.Duplicate.class);
    fixture.redrive("A");

    assertThat(fixture.effects("A")).containsExactly("1", "head");
  }

  @ParameterizedTest
  @ValueSource(strings = {"rising", "none"})
  void newMessageFollowsThoseThatWaitedForAGapUnderTheOldRule(String rule) {
    fixture.process(sequenced("A", 4));
    fixture.process(sequenced("A", 3));
    use(rule);

    fixture.process(sequenced("A", 5));
    fixture.drain("A");

    assertThat(fixture.effects("A")).containsExactly("3", "4", "5");
  }

  @Test
  void numbersThatNoLongerCountStillOrderAParkedGroupIfTheyAreUnique() {
    park(sequenced("A", 1));
    fixture.process(sequenced("A", 3));
    fixture.process(sequenced("A", 2));
    use("none");

    fixture.process(unsequenced("A", "new"));
    fixture.redrive("A");

    assertThat(fixture.effects("A")).containsExactly("1", "2", "3", "new");
  }

  @Test
  void messagesOfTwoSendersKeepTheirOrderOfArrivalOnceNumbersNoLongerCount() {
    park(sequenced("A", 1));
    fixture.process(sequenced("A", 2));
    fixture.process(with(sequenced("A", 1), "CE_id", "second sender"));
    use("none");

    fixture.process(unsequenced("A", "new"));
    // The group continues without a redrive, which would order the messages itself.
    fixture.execute("update message_group set state = 'waiting', reason = null");
    fixture.execute("update held_message set attempts = 0");
    fixture.drain("A");

    assertThat(fixture.effects("A")).containsExactly("1", "2", "second sender", "new");
  }

  private void use(String sequenceRule) {
    fixture.uses(ConsumerRules.DEFAULT.with(Rule.SEQUENCE_RULE, sequenceRule));
  }

  private void park(RawMessage head) {
    fixture.handlerFails();
    assertThat(fixture.processWithRetries(head)).isInstanceOf(Outcome.Parked.class);
    fixture.handlerSucceeds();
  }
}
