package dev.lanekeeper.core.process;

import static dev.lanekeeper.testing.Messages.sentTo;
import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.Messages.unsequenced;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.held.Reason;
import dev.lanekeeper.testing.DeferredRows;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.ProcessingFixture;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;

/** Messages of blocked groups are held in one transaction, as each would be in its own. */
@ParameterizedClass
@EachDatabase
class HoldingTogetherTest {
  private static final Outcome HELD_BEHIND = new Outcome.Held(Reason.BEHIND);

  @AutoClose private final ProcessingFixture fixture;

  HoldingTogetherTest(DatabaseProduct product) {
    fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
    fixture.process(unsequenced("A", "applied"));
    fixture.process(sequenced("B", 1));
    fixture.execute("update message_group set state = 'parked'");
  }

  @Test
  void messagesAreRedrivenInTheirOrder() {
    assertThat(
            process(
                unsequenced("A", "z"), sequenced("B", 3), unsequenced("A", "y"), sequenced("B", 2)))
        .isEqualTo(HELD_BEHIND);
    assertThat(fixture.runs()).isEqualTo(2);

    fixture.redrive("A");
    fixture.redrive("B");

    assertThat(fixture.effects("A")).containsExactly("applied", "z", "y");
    assertThat(fixture.effects("B")).containsExactly("1", "2", "3");
    assertThat(fixture.query("select state from message_group")).containsOnly("open");
  }

  @Test
  void eachMessageIsCountedAndHasItsOffset() {
    process(sentTo("a/0", 7, sequenced("B", 2)), sentTo("a/0", 8, sequenced("B", 3)));
    process(sequenced("B", 4), sequenced("B", 5));

    assertThat(fixture.query("select queue_offset from settled_offset"))
        .containsExactlyInAnyOrder("7", "8");
    assertThat(fixture.query("select held_count from message_group order by name"))
        .containsExactly("0", "4");
    assertThat(fixture.query("select concat(event, ' ', times, ' ', event_id) from group_history"))
        .containsExactly("held 4 5");
  }

  @Test
  void deferredMessagesLeaveNoRow() {
    List<Envelope> deferred = DeferredRows.defer(fixture, sequenced("B", 2), sequenced("B", 3));

    assertThat(fixture.processing().processor().process(deferred, HandlerSlot.NONE))
        .isEqualTo(HELD_BEHIND);

    assertThat(fixture.query("select event_id from deferred_message")).isEmpty();
  }

  @Test
  void messagesDoNotOvertakeADeferredOne() {
    DeferredRows.add(fixture, unsequenced("A", "x"));

    assertThat(process(unsequenced("A", "y"), unsequenced("A", "z")))
        .isInstanceOf(Outcome.Split.class);
    assertThat(held()).isEmpty();
  }

  @Test
  void knownMessageIsNotHeldAgain() {
    fixture.process(unsequenced("A", "held"));

    for (String id : List.of("applied", "held", "new")) {
      assertThat(limits(process(unsequenced("A", "new"), unsequenced("A", id))))
          .as(id)
          .containsExactly(1, 1);
    }
    assertThat(held()).containsExactly("held");
  }

  @Test
  void attemptsOfAnotherWorkerMoveIntoTheHeldRow() {
    fixture.execute("update message_group set state = 'open'");
    fixture.handlerFails();
    fixture.process(unsequenced("A", "failed"));
    fixture.execute("update message_group set state = 'parked'");

    assertThat(process(unsequenced("A", "failed"), unsequenced("A", "next")))
        .isEqualTo(HELD_BEHIND);

    assertThat(fixture.query("select attempts from held_message order by position"))
        .containsExactly("1", "0");
    assertThat(fixture.query("select event_id from attempt")).isEmpty();
  }

  @Test
  void largeBatchIsHeldInParts() {
    fixture.setMaxHeld(100);
    List<RawMessage> messages =
        IntStream.range(0, 65).mapToObj(id -> unsequenced("A", "" + id)).toList();

    assertThat(limits(fixture.processTogether(messages))).containsOnly(64);
  }

  @Test
  void groupTakesNoMoreThanItsLimit() {
    List<RawMessage> messages =
        IntStream.rangeClosed(0, ProcessingFixture.MAX_HELD)
            .mapToObj(id -> unsequenced("A", "" + id))
            .toList();

    assertThat(limits(fixture.processTogether(messages))).containsOnly(1);
    assertThat(held()).isEmpty();
  }

  @Test
  void earlyMessagesAreHeldTogetherButNotTheMissingOne() {
    fixture.process(sequenced("C", 2));

    assertThat(process(sequenced("C", 3), sequenced("C", 4)))
        .isEqualTo(new Outcome.Held(Reason.EARLY));
    assertThat(limits(process(sequenced("C", 5), sequenced("C", 1)))).containsExactly(1, 1);
  }

  @Test
  void messagesWithDifferentReasonsAreHeldAlone() {
    fixture.process(sequenced("C", 2));

    assertThat(limits(process(sequenced("B", 2), sequenced("C", 3)))).containsExactly(1, 1);
  }

  @Test
  void noHandlerRunsWhileABlockedGroupIsLocked() {
    assertThat(limits(process(sequenced("B", 2), sequenced("B", 3), sequenced("C", 1))))
        .containsExactly(2, 2, Integer.MAX_VALUE);
    assertThat(fixture.runs()).isEqualTo(2);
    assertThat(held()).isEmpty();
  }

  private Outcome process(RawMessage... messages) {
    return fixture.processTogether(List.of(messages));
  }

  private static List<Integer> limits(Outcome outcome) {
    return ((Outcome.Split) outcome).next().stream().map(Envelope::maxBatch).toList();
  }

  private List<String> held() {
    return fixture.query("select event_id from held_message");
  }
}
