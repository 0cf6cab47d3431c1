package dev.lanekeeper.core.process;

import static dev.lanekeeper.testing.Messages.last;
import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.Messages.unsequenced;
import static dev.lanekeeper.testing.Messages.with;
import static dev.lanekeeper.testing.ProcessingFixture.key;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.message.QueueGroup;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.store.blocked.BlockedGroup;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.held.HeldMessages;
import dev.lanekeeper.core.store.held.HeldPages;
import dev.lanekeeper.core.store.held.HeldRow;
import dev.lanekeeper.testing.Messages;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestDelivery;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jdbi.v3.core.statement.SqlLogger;
import org.jdbi.v3.core.statement.StatementContext;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Another worker or an operator acts after a worker has read a message or its group. */
class ConcurrentChangesTest {
  @AutoClose
  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.POSTGRESQL, OnExhausted.PARK, FirstSequence.ONE);

  private final AtomicInteger closedLetters = new AtomicInteger();

  /** Counting it twice would open the group before its last held message. */
  @Test
  void heldMessageThatAnotherWorkerHasAppliedIsLeftAlone() {
    Envelope read = holdTwoAndReadTheFirst();
    fixture.drainNext(key("A"), TestDelivery.repeated());

    assertThat(process(read)).isEqualTo(new Outcome.Unprocessed());

    fixture.drain("A");
    assertThat(fixture.effects("A")).containsExactly("1", "2", "3");
  }

  @Test
  void heldMessageOfAGroupThatWasPausedMeanwhileIsNotApplied() {
    Envelope read = holdTwoAndReadTheFirst();
    fixture.execute("update message_group set state = 'paused'");

    assertThat(process(read)).isEqualTo(new Outcome.Unprocessed());
  }

  @Test
  void onlyOneOfTwoRedrivesMakesAnAttempt() {
    fixture.handlerFails();
    fixture.processWithRetries(sequenced("A", 1));
    HeldRow head = fixture.processing().waiting().nextHeld(key("A"), _ -> true).orElseThrow();
    fixture.redrive("A");

    assertThat(process(Envelope.of(key("A"), new Source.Redrive(head))))
        .isEqualTo(new Outcome.Unprocessed());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "update message_group set state = 'paused'",
        "delete from held_message where position = 2",
        "update held_message set position = 9 where position = 1",
        "update held_message set fingerprint = 'replaced' where position = 2",
        "update held_message set attempts = attempts + 1 where position = 1",
        "update held_message set started_by = 'another' where position = 1",
        "update held_message set why = 'partly applied' where position = 2"
      })
  void batchOfARedriveIsNotAppliedAfterAChange(String change) {
    fixture.handlerFails();
    fixture.processWithRetries(unsequenced("A", "1"));
    fixture.process(unsequenced("A", "2"));
    fixture.handlerSucceeds();
    List<Envelope> batch =
        fixture
            .database()
            .jdbi()
            .withHandle(handle -> new HeldPages().read(handle, key("A"), 2))
            .stream()
            .map(row -> Envelope.sharing(key("A"), new Source.Redrive(row), 2))
            .toList();

    fixture.execute(change);

    assertThat(fixture.processing().processor().process(batch, HandlerSlot.NONE))
        .isEqualTo(new Outcome.Unprocessed());
    assertThat(fixture.effects("A")).isEmpty();
  }

  @Test
  void deadLetterIsReplayedOnlyWhileItIsOneAndItsKeyIsNotApplied() throws Exception {
    fixture.process(last("A", 1));
    fixture.process(sequenced("A", 2));
    HeldRow letter =
        fixture
            .database()
            .jdbi()
            .withHandle(handle ->
                handle
                    .select("select * from held_message")
                    .map((row, _) -> HeldRow.read(row))
                    .one());

    fixture.execute("update held_message set status = 'discarded'");
    assertThat(replay(letter)).isFalse();
    fixture.execute("update held_message set status = 'dead'");
    assertThat(replay(letter)).isTrue();
    assertThat(closedLetters).hasValue(1);
    assertThat(replay(letter)).isFalse();

    assertThat(fixture.effects("A")).containsExactly("1", "2");
  }

  @Test
  void eventThatIsReplayedInTwoGroupsAtOnceIsAppliedOnce() {
    RawMessage event = unsequenced("A", "x");
    for (String group : List.of("A", "B")) {
      fixture.process(last(group, 1));
      fixture.process(Messages.inGroup(group, event));
    }
    AtomicBoolean isReplayed = new AtomicBoolean();
    fixture.setSqlLogger(
        new SqlLogger() {
          @Override
          public void logBeforeExecution(StatementContext context) {
            if (String.valueOf(context.getRawSql()).contains("delete from inbox")
                && !isReplayed.getAndSet(true)) {
              CompletableFuture.runAsync(() -> process(deadLetterOf("B"))).join();
            }
          }
        });

    process(deadLetterOf("A"));

    assertThat(fixture.query("select message_group from effect_log where event_id = 'x'"))
        .containsExactly("B");
  }

  @Test
  void batchDoesNotOvertakeAHeadThatParksItsNewGroupMeanwhile() {
    AtomicBoolean isParked = new AtomicBoolean();
    fixture.setSqlLogger(
        new SqlLogger() {
          @Override
          public void logBeforeExecution(StatementContext context) {
            if (String.valueOf(context.getRawSql()).contains("insert into inbox ")
                && !isParked.getAndSet(true)) {
              RawMessage undecodable = with(unsequenced("A", "head"), "sequence", "x");
              CompletableFuture.runAsync(() -> fixture.process(undecodable)).join();
            }
          }
        });

    assertThat(fixture.applyTogether(List.of(unsequenced("A", "2"), unsequenced("B", "1"))))
        .isFalse();

    assertThat(fixture.query("select state from message_group")).containsExactly("parked");
  }

  /** An operator who skips the head for its old reason would skip a healthy message. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void groupLosesItsReasonOnceARedriveHasSettledItsHead(boolean isAppliedElsewhere) {
    RawMessage head = unsequenced("A", "1");
    fixture.handlerFails();
    fixture.processWithRetries(head);
    fixture.process(unsequenced("A", "2"));
    fixture.handlerSucceeds();
    if (isAppliedElsewhere) {
      fixture.process(Messages.inGroup(QueueGroup.UNKNOWN, head));
    }

    fixture.processing().redrives().redriveNext(key("A"), "test", HandlerSlot.NONE);

    assertThat(fixture.query("select reason from message_group where state = 'parked'"))
        .containsExactly(BlockedGroup.UNFINISHED_REDRIVE);
  }

  private Envelope holdTwoAndReadTheFirst() {
    Stream.of(2, 3, 1).forEach(sequence -> fixture.process(sequenced("A", sequence)));
    return fixture.processing().waiting().nextHeld(key("A")).orElseThrow();
  }

  private Envelope deadLetterOf(String group) {
    HeldRow row =
        fixture
            .database()
            .jdbi()
            .withHandle(handle -> new HeldMessages().read(handle, key(group), 1))
            .orElseThrow();
    return Envelope.of(key(group), new Source.DeadLetter(row, _ -> {}));
  }

  private Outcome process(Envelope message) {
    return fixture.processing().processor().process(List.of(message), HandlerSlot.NONE);
  }

  private boolean replay(HeldRow letter) throws Exception {
    return fixture
        .processing()
        .redrives()
        .replay(key("A"), letter, HandlerSlot.NONE, _ -> closedLetters.incrementAndGet());
  }
}
