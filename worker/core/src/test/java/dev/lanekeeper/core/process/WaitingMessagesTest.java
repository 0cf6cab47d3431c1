package dev.lanekeeper.core.process;

import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.Messages.unsequenced;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.message.QueueGroup;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.store.consumer.ConsumerRules;
import dev.lanekeeper.core.store.consumer.Rule;
import dev.lanekeeper.core.store.deferred.DeferredMessages;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.DeferredRows;
import dev.lanekeeper.testing.Messages;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestDelivery;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** New messages neither overtake nor strand the held and deferred messages of their group. */
class WaitingMessagesTest {

  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.H2, OnExhausted.PARK, FirstSequence.ONE);

  @AfterEach
  void close() {
    fixture.close();
  }

  @Test
  void noWayOfProcessingOvertakesADeferredMessage() {
    fixture.setMessagesPerTransaction(4);
    DeferredRows.add(fixture, unsequenced("A", "1"));
    RawMessage next = unsequenced("A", "2");

    assertThat(fixture.applyTogether(List.of(next, unsequenced("B", "1")))).isFalse();
    assertThat(fixture.process(next, TestDelivery.first())).isEqualTo(new Outcome.BehindDeferred());
    assertThat(fixture.process(next, TestDelivery.repeated()))
        .isEqualTo(new Outcome.BehindDeferred());
    assertThat(fixture.process(Messages.with(next, "sequence", "unreadable")))
        .isEqualTo(new Outcome.BehindDeferred());

    assertThat(fixture.effects("A")).isEmpty();
    assertThat(fixture.query("select event_id from held_message")).isEmpty();
  }

  @Test
  void messageAfterAHeldOneDoesNotDecideWhereTheSequenceStarts() {
    fixture.uses(ConsumerRules.DEFAULT.with(Rule.FIRST_SEQUENCE, "any"));
    park(unsequenced("A", "head"));

    fixture.process(sequenced("A", 6));
    fixture.process(sequenced("A", 5));

    assertThat(fixture.query("select event_id from held_message where status = 'held'"))
        .containsExactlyInAnyOrder("head", "5", "6");
  }

  @Test
  void groupOpensAfterItsLastHeldMessageWasStale() {
    fixture.uses(ConsumerRules.DEFAULT.with(Rule.SEQUENCE_RULE, "rising"));
    park(sequenced("A", 7));
    fixture.process(sequenced("A", 3));

    fixture.redrive("A");

    assertThat(fixture.process(sequenced("A", 8))).isInstanceOf(Outcome.Applied.class);
    assertThat(fixture.effects("A")).containsExactly("7", "8");
  }

  @Test
  void fullGroupAcceptsOnlyTheMessageThatClosesItsGap() {
    fixture.process(sequenced("A", 1));
    LongStream.range(3, 3 + ProcessingFixture.MAX_HELD)
        .forEach(number -> fixture.process(sequenced("A", number)));
    fixture.backdateGroups();
    fixture.processing().gapTimeout().parkOverdue();

    assertThat(fixture.process(sequenced("A", 99))).isInstanceOf(Outcome.TryAgain.class);
    assertThat(fixture.process(sequenced("A", 2))).isInstanceOf(Outcome.Held.class);
  }

  @Test
  void groupThatIsParkedForAGapContinuesWhenTheGapCloses() {
    fixture.process(sequenced("A", 2));
    fixture.backdateGroups();
    fixture.processing().gapTimeout().parkOverdue();
    fixture.process(sequenced("A", 1));

    fixture.processing().gapTimeout().resumeClosedGaps();

    fixture.drain("A");
    assertThat(fixture.effects("A")).containsExactly("1", "2");
  }

  @Test
  void waitingGroupContinuesWhenNumbersMayHaveGaps() {
    fixture.process(sequenced("A", 2));
    fixture.backdateGroups();
    fixture.uses(ConsumerRules.DEFAULT.with(Rule.SEQUENCE_RULE, "rising"));

    fixture.processing().gapTimeout().parkOverdue();

    fixture.drain("A");
    assertThat(fixture.effects("A")).containsExactly("2");
  }

  @Test
  void heldMessageThatTheGroupOfAQueueHasAppliedIsADuplicate() {
    RawMessage event = unsequenced("A", "1");
    park(event);
    fixture.process(Messages.inGroup(QueueGroup.UNKNOWN, event));

    assertThat(fixture.redrive("A")).singleElement().isInstanceOf(Outcome.Duplicate.class);
    assertThat(fixture.effects("A")).isEmpty();
  }

  @Test
  void deferredRowIsRemovedWithWhateverFateItsMessageGets() {
    RawMessage poison = unsequenced("A", "1");
    RawMessage successor = unsequenced("A", "2");
    DeferredRows.add(fixture, poison, successor);
    List<DeferredMessages.Row> rows =
        fixture
            .database()
            .jdbi()
            .withHandle(handle ->
                new DeferredMessages().first(handle, ProcessingFixture.key("A"), 2, 1000));
    fixture.handlerDoes((_, _) -> {
      throw new RejectedMessageException("no");
    });

    assertThat(fixture.process(poison, TestDelivery.of(rows.get(0).copy())))
        .isInstanceOf(Outcome.Parked.class);
    assertThat(fixture.process(successor, TestDelivery.of(rows.get(1).copy())))
        .isInstanceOf(Outcome.Held.class);

    assertThat(fixture.query("select event_id from deferred_message")).isEmpty();
  }

  /**
   * Otherwise the group could apply the dead letter when it is sent again, after its successors.
   */
  @Test
  void everyDeadLetterOfAGroupThatSkipsLeavesAnInboxRowAndTheRightCount() {
    try (ProcessingFixture skipping =
        new ProcessingFixture(DatabaseProduct.H2, OnExhausted.SKIP, FirstSequence.ONE)) {
      skipping.process(sequenced("A", 2));
      skipping.process(Messages.last("A", 3));
      skipping.process(sequenced("A", 4));
      skipping.process(sequenced("A", 1));
      skipping.handlerDoes((_, _) -> {
        throw new RejectedMessageException("no");
      });
      skipping.drain("A");
      skipping.process(sequenced("A", 5));

      assertThat(skipping.query("select event_id || ' ' || fate from inbox order by event_id"))
          .containsExactly("1 applied", "2 rejected", "3 rejected", "4 rejected", "5 rejected");
      assertThat(skipping.query("select state || ' ' || held_count from message_group"))
          .containsExactly("ended 0");
    }
  }

  @Test
  void misroutedHeldMessageOfAGroupThatSkipsDoesNotBlockIt() {
    try (ProcessingFixture skipping =
        new ProcessingFixture(DatabaseProduct.H2, OnExhausted.SKIP, FirstSequence.ONE)) {
      skipping.process(sequenced("A", 2));
      skipping.process(sequenced("A", 1));
      skipping.bodiesBelongTo("B");

      skipping.drain("A");

      assertThat(skipping.query("select held_count from message_group")).containsExactly("0");
    }
  }

  private void park(RawMessage head) {
    fixture.handlerFails();
    assertThat(fixture.processWithRetries(head)).isInstanceOf(Outcome.Parked.class);
    fixture.handlerSucceeds();
  }
}
