package dev.lanekeeper.core.process;

import static dev.lanekeeper.testing.Messages.last;
import static dev.lanekeeper.testing.Messages.redelivered;
import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.Messages.unsequenced;
import static dev.lanekeeper.testing.Messages.with;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.held.Reason;
import dev.lanekeeper.core.store.inbox.Fate;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestDelivery;
import dev.lanekeeper.testing.UsualDatabases;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Groups keep their order when a message cannot be applied. */
@ParameterizedClass
@UsualDatabases
class ParkingTest {
  private final ProcessingFixture fixture;

  ParkingTest(DatabaseProduct product) {
    fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  @Test
  void successorOfAParkedHeadIsHeldAndOtherGroupsContinue() {
    park("A");

    assertThat(fixture.process(sequenced("A", 2))).isEqualTo(new Outcome.Held(Reason.BEHIND));
    assertThat(fixture.process(last("A", 3))).isEqualTo(new Outcome.Held(Reason.BEHIND));
    assertThat(fixture.process(sequenced("B", 1))).isInstanceOf(Outcome.Applied.class);

    assertThat(fixture.effects("A")).isEmpty();
    assertThat(groupRow("A")).isEqualTo("parked 0 3 attempts");
    assertThat(fixture.groupsToDrain()).isEmpty();
    assertThat(fixture.query("select fate from inbox")).containsExactly("applied");
    assertThat(fixture.query("select why || ' ' || attempts from held_message order by position"))
        .containsExactly("attempts 3", "behind 0", "behind 0");
    assertThat(fixture.changes()).containsExactly("open -> parked: attempts");
  }

  @Test
  void redeliveredHeadIsKnownAndDoesNotRunAgain() {
    park("A");
    int runs = fixture.runs();

    assertThat(fixture.processWithRetries(redelivered(sequenced("A", 1), 4)))
        .isInstanceOf(Outcome.Duplicate.class);
    assertThat(fixture.runs()).isEqualTo(runs);
    assertThat(groupRow("A")).isEqualTo("parked 0 1 attempts");
  }

  @Test
  void redriveAppliesHeadAndSuccessorsInOrderAndOpensTheGroup() {
    park("A");
    fixture.process(sequenced("A", 2));
    fixture.process(sequenced("A", 3));

    assertThat(redrive("A"))
        .containsExactly(
            new Outcome.Applied(true), new Outcome.Applied(true), new Outcome.Applied(false));

    assertThat(fixture.effects("A")).containsExactly("1", "2", "3");
    assertThat(groupRow("A")).isEqualTo("open 3 0 null");
    assertThat(fixture.process(sequenced("A", 4))).isInstanceOf(Outcome.Applied.class);
    assertThat(fixture.changes()).containsExactly("open -> parked: attempts", "parked -> open");
  }

  @Test
  void redriveStopsAtTheFirstFailureAndCanBeRepeated() {
    park("A");
    fixture.process(sequenced("A", 2));
    fixture.process(sequenced("A", 3));
    fixture.handlerDoes((message, _) -> {
      if (message.dedupKey().id().equals("2")) {
        throw new RejectedMessageException("still wrong");
      }
      return Optional.empty();
    });

    assertThat(redrive("A"))
        .containsExactly(new Outcome.Applied(true), new Outcome.Parked(Fate.HELD, Reason.REJECTED));
    assertThat(groupRow("A")).isEqualTo("parked 1 2 rejected");
    assertThat(fixture.process(sequenced("A", 4))).isEqualTo(new Outcome.Held(Reason.BEHIND));

    fixture.handlerSucceeds();
    assertThat(redrive("A")).hasSize(3);
    assertThat(fixture.effects("A")).containsExactly("1", "2", "3", "4");
  }

  @Test
  void messageThatArrivesDuringARedriveDoesNotOvertake() {
    park("A");
    fixture.process(sequenced("A", 2));
    assertThat(
            fixture
                .processing()
                .redrives()
                .redriveNext(ProcessingFixture.key("A"), "test", HandlerSlot.NONE))
        .isEqualTo(new Outcome.Applied(true));

    assertThat(fixture.process(sequenced("A", 3))).isEqualTo(new Outcome.Held(Reason.BEHIND));
    assertThat(redrive("A")).hasSize(2);
    assertThat(fixture.effects("A")).containsExactly("1", "2", "3");
  }

  @Test
  void redriveThatMeetsAGapLeavesTheGroupWaiting() {
    park("A");
    fixture.process(sequenced("A", 3));

    assertThat(redrive("A")).containsExactly(new Outcome.Applied(true));
    assertThat(groupRow("A")).isEqualTo("waiting 1 1 null");
    assertThat(fixture.process(sequenced("A", 2))).isEqualTo(new Outcome.Applied(true));
    assertThat(fixture.drain("A")).hasSize(1);
    assertThat(fixture.effects("A")).containsExactly("1", "2", "3");
  }

  @Test
  void databaseErrorOfTheHandlerParksToo() {
    fixture.handlerDoes((_, handle) -> {
      handle.execute("select * from no_such_table");
      return Optional.empty();
    });
    assertThat(fixture.processWithRetries(sequenced("A", 1)))
        .isEqualTo(new Outcome.Parked(Fate.HELD, Reason.ATTEMPTS));
    assertThat(groupRow("A")).isEqualTo("parked 0 1 attempts");
    assertThat(fixture.attempts()).containsExactly(ProcessingFixture.MAX_ATTEMPTS);
    assertThat(fixture.query("select last_error from held_message").get(0).toLowerCase(Locale.ROOT))
        .contains("no_such_table");
  }

  @Test
  void conflictParksTheGroupWithBothPayloads() {
    fixture.process(sequenced("A", 1, "{\"amount\":10.00}"));

    assertThat(fixture.process(sequenced("A", 1, "{\"amount\":10.01}")))
        .isEqualTo(new Outcome.Parked(Fate.CONFLICT, Reason.CONFLICT));
    assertThat(fixture.process(sequenced("A", 2))).isEqualTo(new Outcome.Held(Reason.BEHIND));

    assertThat(groupRow("A")).isEqualTo("parked 1 2 conflict");
    assertThat(bytes("select body from inbox")).isEqualTo("{\"amount\":10.00}");
    assertThat(bytes("select body from held_message where why = 'conflict'"))
        .isEqualTo("{\"amount\":10.01}");
    assertThat(redrive("A")).containsExactly(new Outcome.Parked(Fate.HELD, Reason.CONFLICT));
    assertThat(fixture.effects("A")).containsExactly("1");
  }

  @Test
  void conflictWithAHeldMessageParksTheGroup() {
    fixture.process(sequenced("A", 2, "{\"amount\":1}"));

    assertThat(fixture.process(sequenced("A", 2, "{\"amount\":2}")))
        .isEqualTo(new Outcome.Parked(Fate.CONFLICT, Reason.CONFLICT));
    assertThat(groupRow("A")).isEqualTo("parked 0 2 conflict");
  }

  @Test
  void misroutedMessageIsParkedWithoutCallingTheHandler() {
    fixture.bodiesBelongTo("B");

    assertThat(fixture.process(sequenced("A", 1)))
        .isEqualTo(new Outcome.Parked(Fate.REJECTED, Reason.MISROUTED));
    assertThat(fixture.runs()).isZero();
    assertThat(fixture.query("select last_error from held_message").get(0))
        .contains("belongs to \"B\"");
  }

  @Test
  void undecodableMessageParksItsGroup() {
    assertThat(fixture.process(with(sequenced("A", 1), "CE_specversion", "")))
        .isEqualTo(new Outcome.Parked(Fate.REJECTED, Reason.REJECTED));
    assertThat(fixture.process(sequenced("A", 2))).isEqualTo(new Outcome.Held(Reason.BEHIND));
    assertThat(redrive("A")).containsExactly(new Outcome.Parked(Fate.HELD, Reason.REJECTED));
    assertThat(fixture.runs()).isZero();
  }

  @Test
  void lateMessageOfAnEndedGroupIsRefusedAndTheGroupStaysEnded() {
    fixture.process(last("A", 1));

    assertThat(fixture.process(sequenced("A", 2)))
        .isEqualTo(new Outcome.DeadLettered(Fate.REJECTED, Reason.ENDED, false));
    assertThat(fixture.process(sequenced("A", 1, "{\"other\":1}")))
        .isEqualTo(new Outcome.DeadLettered(Fate.CONFLICT, Reason.CONFLICT, false));
    assertThat(groupRow("A")).isEqualTo("ended 1 0 null");
  }

  @Test
  void messageHeldAfterTheLastOneBecomesADeadLetter() {
    fixture.process(sequenced("A", 3));
    fixture.process(sequenced("A", 1));
    fixture.process(last("A", 2));

    assertThat(groupRow("A")).isEqualTo("ended 2 0 null");
    assertThat(fixture.query("select status || ' ' || why from held_message"))
        .containsExactly("dead ended");
    assertThat(fixture.effects("A")).containsExactly("1", "2");
  }

  @Test
  @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void failureWhoseCausesFormACycleParksTheGroup() {
    fixture.handlerDoes((_, _) -> {
      Exception inner = new Exception("inner");
      Exception outer = new Exception("outer", inner);
      inner.initCause(outer);
      throw outer;
    });

    fixture.processWithRetries(sequenced("A", 1));

    assertThat(groupRow("A")).isEqualTo("parked 0 1 attempts");
  }

  /** An acknowledgement would lose the message, because no row has it. */
  @ParameterizedTest
  @EnumSource(names = {"REJECTED", "ATTEMPTS"})
  void messageIsNotAcknowledgedIfTheDatabaseFailsToParkIt(Reason reason) {
    fixture.handlerDoes((_, _) -> {
      throw reason == Reason.REJECTED
          ? new RejectedMessageException("wrong")
          : new IllegalStateException("broken");
    });
    RawMessage message = sequenced("A", 1);
    TestDelivery delivery = TestDelivery.first();
    renameTable("group_history", "missing_history");
    try {
      for (int attempt = 1; attempt <= ProcessingFixture.MAX_ATTEMPTS; attempt++) {
        assertThat(fixture.process(message, delivery)).isInstanceOf(Outcome.TryAgain.class);
      }
    } finally {
      renameTable("missing_history", "group_history");
    }
    assertThat(fixture.query("select why from held_message")).isEmpty();

    assertThat(fixture.process(message, delivery)).isInstanceOf(Outcome.Parked.class);
    assertThat(groupRow("A")).isEqualTo("parked 0 1 " + reason.label());
  }

  @Test
  void failureToParkAnOverdueGroupIsReported() {
    fixture.process(sequenced("A", 2));
    fixture.backdateGroups();
    renameTable("group_history", "missing_history");
    try {
      assertThatThrownBy(() -> fixture.processing().gapTimeout().parkOverdue())
          .hasMessageContaining("group_history");
    } finally {
      renameTable("missing_history", "group_history");
    }
  }

  private void renameTable(String from, String to) {
    fixture
        .database()
        .jdbi()
        .useHandle(handle -> handle.execute("alter table " + from + " rename to " + to));
  }

  @Test
  void gapThatStaysOpenTooLongParksTheGroup() {
    fixture.process(sequenced("A", 1));
    fixture.process(sequenced("A", 3));
    fixture.processing().gapTimeout().parkOverdue();
    assertThat(groupRow("A")).isEqualTo("waiting 1 1 null");

    fixture.backdateGroups();
    fixture.processing().gapTimeout().parkOverdue();
    assertThat(groupRow("A")).isEqualTo("parked 1 1 gap");

    assertThat(fixture.process(sequenced("A", 2))).isEqualTo(new Outcome.Held(Reason.BEHIND));
    assertThat(redrive("A")).hasSize(2);
    assertThat(fixture.effects("A")).containsExactly("1", "2", "3");
  }

  @Test
  void fullGroupLeavesMessagesWithTheBroker() {
    park("A");
    for (int i = 2; i <= ProcessingFixture.MAX_HELD; i++) {
      assertThat(fixture.process(sequenced("A", i))).isEqualTo(new Outcome.Held(Reason.BEHIND));
    }
    assertThat(fixture.process(sequenced("A", 99))).isInstanceOf(Outcome.TryAgain.class);
    assertThat(fixture.changes()).contains("full");
    assertThat(fixture.query("select count(*) from held_message"))
        .containsExactly(String.valueOf(ProcessingFixture.MAX_HELD));

    redrive("A");
    assertThat(fixture.process(sequenced("A", ProcessingFixture.MAX_HELD + 1)))
        .isInstanceOf(Outcome.Applied.class);
  }

  @Test
  void messagesWithoutSequenceAreHeldAndRedrivenInTheirArrivalOrder() {
    fixture.handlerFails();
    fixture.processWithRetries(unsequenced("A", "x"));
    fixture.handlerSucceeds();
    fixture.process(unsequenced("A", "y"));
    fixture.process(unsequenced("A", "a"));

    redrive("A");
    assertThat(fixture.effects("A")).containsExactly("x", "y", "a");
    assertThat(groupRow("A")).isEqualTo("open 0 0 null");
  }

  @Test
  void drainedMessageThatKeepsFailingParksItsGroup() {
    fixture.process(sequenced("A", 2));
    fixture.process(sequenced("A", 3));
    fixture.process(sequenced("A", 1));
    int before = fixture.runs();
    fixture.handlerFails();

    assertThat(fixture.drain("A")).containsExactly(new Outcome.Parked(Fate.HELD, Reason.ATTEMPTS));
    assertThat(fixture.runs() - before).isEqualTo(ProcessingFixture.MAX_ATTEMPTS);
    assertThat(groupRow("A")).isEqualTo("parked 1 2 attempts");
    assertThat(fixture.attempts()).last().isEqualTo(ProcessingFixture.MAX_ATTEMPTS);
    fixture.handlerSucceeds();
    redrive("A");
    assertThat(fixture.effects("A")).containsExactly("1", "2", "3");
  }

  private void park(String group) {
    fixture.handlerFails();
    assertThat(fixture.processWithRetries(sequenced(group, 1)))
        .isEqualTo(new Outcome.Parked(Fate.HELD, Reason.ATTEMPTS));
    fixture.handlerSucceeds();
  }

  private List<Outcome> redrive(String group) {
    return fixture.redrive(group);
  }

  private String groupRow(String group) {
    return fixture
        .query(
            "select state || ' ' || last_sequence || ' ' || held_count || ' ' ||"
                + " coalesce(reason, 'null') from message_group where name = '"
                + group
                + "'")
        .get(0);
  }

  private String bytes(String sql) {
    return fixture
        .database()
        .jdbi()
        .withHandle(handle -> new String(handle.createQuery(sql).mapTo(byte[].class).one(), UTF_8));
  }
}
