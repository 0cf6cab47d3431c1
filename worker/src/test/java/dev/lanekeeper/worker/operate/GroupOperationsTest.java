package dev.lanekeeper.worker.operate;

import static dev.lanekeeper.testing.Messages.last;
import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.Messages.unsequenced;
import static dev.lanekeeper.testing.Messages.with;
import static dev.lanekeeper.testing.ProcessingFixture.key;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.HandlerSlot;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.store.blocked.GroupHeads;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.group.GroupCounts;
import dev.lanekeeper.core.store.group.GroupQueries;
import dev.lanekeeper.core.store.group.GroupState;
import dev.lanekeeper.core.store.held.HeldRow;
import dev.lanekeeper.core.store.held.Reason;
import dev.lanekeeper.core.store.inbox.Fate;
import dev.lanekeeper.engine.internal.operate.AcceptHeadAction;
import dev.lanekeeper.engine.internal.operate.DeadLetters;
import dev.lanekeeper.engine.internal.operate.ExpectedHead;
import dev.lanekeeper.engine.internal.operate.GroupOperations;
import dev.lanekeeper.engine.internal.operate.NotPossibleException;
import dev.lanekeeper.engine.internal.operate.Operator;
import dev.lanekeeper.engine.internal.operate.Payload;
import dev.lanekeeper.engine.internal.operate.ReplaceHeadAction;
import dev.lanekeeper.engine.internal.operate.SkipHeadAction;
import dev.lanekeeper.engine.internal.operate.StateAction;
import dev.lanekeeper.engine.internal.operate.request.ItemResult;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.Messages;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestRequests;
import dev.lanekeeper.worker.store.ReportQueries;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;

/** Tests operator actions on message groups, on every database. */
@ParameterizedClass
@EachDatabase
class GroupOperationsTest {
  private static final Operator OPERATOR = new Operator("ada", "because of a test");

  private final ProcessingFixture fixture;
  private final GroupOperations operations;
  private final GroupReport report;

  GroupOperationsTest(DatabaseProduct product) {
    fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
    operations = new GroupOperations(fixture.database().jdbi(), CommandHints.PLAIN);
    report = new GroupReport(fixture.database().jdbi());
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  @Test
  void pausedGroupHoldsAndResumedGroupDrainsFirst() {
    fixture.process(sequenced("A", 1));
    operations.execute(key("A"), StateAction.PAUSE, OPERATOR);
    assertThat(fixture.process(sequenced("A", 2))).isEqualTo(new Outcome.Held(Reason.BEHIND));
    assertThat(explain("A")).contains("ada paused it").contains("because of a test");

    operations.execute(key("A"), StateAction.RESUME, OPERATOR);
    // A message that arrives before the held ones are drained must not overtake them.
    assertThat(fixture.process(sequenced("A", 3))).isEqualTo(new Outcome.Held(Reason.EARLY));
    fixture.drain("A");
    assertThat(fixture.effects("A")).containsExactly("1", "2", "3");
    assertThat(
            fixture.query("select action || ' ' || author || ' ' || reason from operator_action"))
        .containsExactly("pause ada because of a test", "resume ada because of a test");
  }

  @Test
  void skippedHeadBecomesADeadLetterAndItsSuccessorsDrain() {
    park("A");
    fixture.process(sequenced("A", 2));

    assertThat(operations.execute(key("A"), new SkipHeadAction(ExpectedHead.ANY), OPERATOR))
        .contains("dead letter");
    fixture.drain("A");
    assertThat(fixture.effects("A")).containsExactly("2");
    assertThat(fixture.query("select status || ' ' || event_id from held_message"))
        .containsExactly("dead 1");
    assertThat(fixture.process(sequenced("A", 1))).isInstanceOf(Outcome.Duplicate.class);
  }

  @Test
  void skippedHeadThatIsTheLastEndsItsGroup() {
    fixture.handlerFails();
    fixture.processWithRetries(last("A", 1));
    operations.execute(key("A"), new SkipHeadAction(ExpectedHead.ANY), OPERATOR);
    assertThat(state("A")).isEqualTo(GroupState.ENDED);
  }

  @Test
  void oneSkippedSequenceIsNamedOnce() {
    fixture.process(sequenced("A", 2));
    fixture.backdateGroups();
    fixture.processing().gapTimeout().parkOverdue();

    assertThat(operations.execute(key("A"), new SkipHeadAction(ExpectedHead.ANY), OPERATOR))
        .isEqualTo("skipped the missing sequence 1");
  }

  @Test
  void skippingAGapReleasesTheHeldMessages() {
    fixture.process(sequenced("A", 3));
    fixture.backdateGroups();
    fixture.processing().gapTimeout().parkOverdue();
    assertThat(explain("A")).contains("Sequences 1 and 2 did not come");

    assertThat(operations.execute(key("A"), new SkipHeadAction(ExpectedHead.ANY), OPERATOR))
        .contains("missing sequences 1 to 2");
    fixture.drain("A");
    assertThat(fixture.effects("A")).containsExactly("3");
    assertThat(state("A")).isEqualTo(GroupState.OPEN);

    // A skipped message that arrives late is not a duplicate: it is rejected and stored.
    assertThat(fixture.process(sequenced("A", 2)))
        .isEqualTo(new Outcome.DeadLettered(Fate.REJECTED, Reason.GAP, false));
    assertThat(fixture.query("select event_id || ' ' || why from held_message"))
        .containsExactly("2 gap");
    assertThat(fixture.process(sequenced("A", 4))).isInstanceOf(Outcome.Applied.class);
  }

  @Test
  void skippedMisroutedHeadLeavesTheSequenceToTheMessageThatOwnsIt() {
    fixture.process(sequenced("A", 1));
    fixture.bodiesBelongTo("B");
    RawMessage stray = with(sequenced("B", 2), "sequence", "2");
    RawMessage misrouted = Messages.inGroup("A", stray);
    assertThat(fixture.process(misrouted))
        .isEqualTo(new Outcome.Parked(Fate.REJECTED, Reason.MISROUTED));
    operations.execute(key("A"), new SkipHeadAction(ExpectedHead.ANY), OPERATOR);
    assertThat(fixture.process(misrouted)).isInstanceOf(Outcome.Duplicate.class);

    fixture.process(sequenced("B", 1));
    assertThat(fixture.process(stray)).isInstanceOf(Outcome.Applied.class);
    fixture.bodiesBelongTo("A");
    assertThat(fixture.process(sequenced("A", 2))).isInstanceOf(Outcome.Applied.class);
    assertThat(fixture.effects("A")).containsExactly("1", "2");
    assertThat(fixture.effects("B")).containsExactly("1", "2");
  }

  @Test
  void headOfAConflictIsTheLaterMessage() {
    fixture.process(sequenced("A", 1));
    fixture.process(sequenced("A", 3));
    fixture.process(sequenced("A", 3, "{\"other\":true}"));
    assertThat(explain("A"))
        .contains("#3 conflicts with an earlier message")
        .contains("the bodies differ at");

    operations.execute(key("A"), new SkipHeadAction(ExpectedHead.ANY), OPERATOR);
    assertThat(state("A")).isEqualTo(GroupState.WAITING);
    assertThat(fixture.process(sequenced("A", 2))).isEqualTo(new Outcome.Applied(true));
    fixture.drain("A");
    assertThat(fixture.effects("A")).containsExactly("1", "2", "3");
    assertThat(fixture.query("select why from held_message where status = 'dead'"))
        .containsExactly("conflict");
  }

  @Test
  void redriveThatRacesWithASkipDoesNothing() {
    park("A");
    operations.execute(key("A"), new SkipHeadAction(ExpectedHead.ANY), OPERATOR);

    assertThat(fixture.redrive("A")).isEmpty();
    assertThat(fixture.effects("A")).isEmpty();
    assertThat(fixture.query("select status from held_message")).containsExactly("dead");
  }

  @Test
  void skippedMessageWithoutSequenceIsNotAppliedWhenResent() {
    fixture.handlerFails();
    fixture.processWithRetries(unsequenced("A", "x"));
    fixture.handlerSucceeds();
    operations.execute(key("A"), new SkipHeadAction(ExpectedHead.ANY), OPERATOR);
    assertThat(fixture.process(unsequenced("A", "y"))).isInstanceOf(Outcome.Applied.class);

    assertThat(fixture.process(unsequenced("A", "x"))).isInstanceOf(Outcome.Duplicate.class);
    assertThat(fixture.effects("A")).containsExactly("y");
  }

  @Test
  void heldMessageKeepsItsKeys() {
    park("A");
    RawMessage kept = head("A").message().raw();
    assertThat(kept.keys()).isEqualTo("key-A");
    assertThat(kept.tag()).isEqualTo("tag");
    assertThat(kept.properties()).isEqualTo(sequenced("A", 1).properties());
    assertThat(kept.bornAt()).isEqualTo(sequenced("A", 1).bornAt());
  }

  @Test
  void replacedHeadIsAppliedUnderTheSameKeyAndTheOriginalIsKept() {
    fixture.handlerDoes((message, _) -> {
      if (!new String(message.body(), UTF_8).contains("corrected")) {
        throw new RejectedMessageException("not corrected");
      }
      return Optional.empty();
    });
    fixture.process(sequenced("A", 1));
    assertThat(explain("A")).contains("groups replace-head ");

    operations.execute(
        key("A"),
        new ReplaceHeadAction(
            ExpectedHead.ANY, new Payload("{\"corrected\":true}".getBytes(UTF_8))),
        OPERATOR);
    assertThat(explain("A")).contains("has a corrected payload").doesNotContain("not corrected");
    GroupCounts counts =
        new GroupQueries(fixture.database().jdbi(), ProcessingFixture.CONSUMER_GROUP).counts();
    assertThat(counts.dead()).isZero();
    assertThat(counts.held()).isEqualTo(1);
    assertThat(fixture.redrive("A")).containsExactly(new Outcome.Applied(false));

    assertThat(fixture.effects("A")).containsExactly("1");
    assertThat(fixture.query("select status || ' ' || why from held_message"))
        .containsExactly("dead replaced");
    // A resend of the original is still recognized as a duplicate.
    assertThat(fixture.process(sequenced("A", 1))).isInstanceOf(Outcome.Duplicate.class);
  }

  @Test
  void errorOfACorrectedHeadThatFailsAgainIsShown() {
    park("A");
    operations.execute(
        key("A"),
        new ReplaceHeadAction(ExpectedHead.ANY, new Payload("{}".getBytes(UTF_8))),
        OPERATOR);
    fixture.handlerFails();
    fixture.redrive("A");
    assertThat(explain("A")).contains("the handler is broken");
  }

  @Test
  void correctedLedgerOverAParkedHeadIsAppliedOnceAndInOrder() {
    badContentIsRejected();
    fixture.process(sequenced("A", 1));
    fixture.process(sequenced("A", 2, "{\"bad\":1}"));
    fixture.process(sequenced("A", 3));

    fixture.process(sequenced("A", 1));
    fixture.process(sequenced("A", 2, "{\"good\":1}"));
    fixture.process(sequenced("A", 3));
    assertThat(explain("A")).containsPattern("groups accept-head .* --event-id 2 ");
    assertThat(accept("A", false).accepted()).extracting(DedupKey::id).containsExactly("2");
    assertThat(state("A")).isEqualTo(GroupState.WAITING);
    fixture.drain("A");

    assertThat(fixture.effects("A")).containsExactly("1", "2", "3");
    assertThat(state("A")).isEqualTo(GroupState.OPEN);
    assertThat(fixture.query("select event_id || ' ' || why from held_message"))
        .containsExactly("2 replaced");
    assertThat(fixture.process(sequenced("A", 2, "{\"bad\":1}")))
        .isInstanceOf(Outcome.Duplicate.class);
    assertThat(fixture.process(sequenced("A", 2, "{\"good\":1}")))
        .isInstanceOf(Outcome.Duplicate.class);
    assertThat(fixture.query("select action || ' ' || reason from operator_action"))
        .containsExactly("accept-head because of a test");
  }

  @Test
  void acceptingSeveralCorrectionsRequiresAllConflicts() {
    badContentIsRejected();
    fixture.process(sequenced("A", 1, "{\"bad\":1}"));
    fixture.process(sequenced("A", 2, "{\"bad\":2}"));
    fixture.process(sequenced("A", 1, "{\"good\":1}"));
    fixture.process(sequenced("A", 2, "{\"good\":2}"));

    assertThatThrownBy(() -> accept("A", false))
        .isInstanceOf(NotPossibleException.class)
        .hasMessageContaining("2 messages of the group")
        .hasMessageContaining("--all-conflicts");
    assertThat(accept("A", true).accepted()).extracting(DedupKey::id).containsExactly("1", "2");
    fixture.drain("A");
    assertThat(fixture.effects("A")).containsExactly("1", "2");
    assertThat(state("A")).isEqualTo(GroupState.OPEN);
  }

  @Test
  void correctionWithAnotherIdTakesTheSequenceOfTheHead() {
    badContentIsRejected();
    fixture.process(sequenced("A", 1, "{\"bad\":1}"));
    fixture.process(sequenced("A", 2));
    fixture.process(with(sequenced("A", 1, "{\"good\":1}"), "CE_id", "1-corrected"));

    accept("A", false);
    fixture.drain("A");
    assertThat(fixture.effects("A")).containsExactly("1-corrected", "2");
  }

  @Test
  void correctionWithoutASequenceTakesThePlaceOfTheHead() {
    badContentIsRejected();
    fixture.process(unsequenced("A", "1", "{\"bad\":1}"));
    fixture.process(unsequenced("A", "2"));
    fixture.process(unsequenced("A", "1", "{\"good\":1}"));
    fixture.process(unsequenced("A", "3"));

    assertThat(accept("A", false).accepted()).extracting(DedupKey::id).containsExactly("1");
    fixture.drain("A");
    assertThat(fixture.effects("A")).containsExactly("1", "2", "3");
  }

  @Test
  void contentOfAnAppliedMessageIsNotReplaced() {
    fixture.process(sequenced("A", 1));
    fixture.process(sequenced("A", 1, "{\"other\":1}"));
    assertThatThrownBy(() -> accept("A", false))
        .isInstanceOf(NotPossibleException.class)
        .hasMessageContaining("was settled before")
        .hasMessageContaining("groups skip-head ");
    assertThat(state("A")).isEqualTo(GroupState.PARKED);
  }

  private void badContentIsRejected() {
    fixture.handlerDoes((message, _) -> {
      if (new String(message.body(), UTF_8).contains("bad")) {
        throw new RejectedMessageException("bad");
      }
      return Optional.empty();
    });
  }

  private AcceptHeadAction.Result accept(String group, boolean severalMessages) {
    return operations.execute(
        key(group), new AcceptHeadAction(ExpectedHead.ANY, severalMessages), OPERATOR);
  }

  @Test
  void reopenedGroupTakesMessagesAgain() {
    fixture.process(last("A", 1));
    operations.execute(key("A"), StateAction.REOPEN, OPERATOR);
    assertThat(fixture.process(sequenced("A", 2))).isInstanceOf(Outcome.Applied.class);
  }

  @Test
  void operationInTheWrongStateIsRefusedAndChangesNothing() {
    fixture.process(sequenced("A", 1));
    assertThatThrownBy(() -> operations.execute(key("A"), StateAction.RESUME, OPERATOR))
        .isInstanceOf(NotPossibleException.class)
        .hasMessageContaining("is open, not paused");
    assertThatThrownBy(
            () -> operations.execute(key("A"), new SkipHeadAction(ExpectedHead.ANY), OPERATOR))
        .isInstanceOf(NotPossibleException.class)
        .hasMessageContaining("not parked");
    assertThatThrownBy(() -> operations.execute(key("unknown"), StateAction.REOPEN, OPERATOR))
        .isInstanceOf(NotPossibleException.class)
        .hasMessageContaining("was never seen");
    assertThat(fixture.query("select action from operator_action")).isEmpty();
  }

  @Test
  void redriveOfOneGroupIsCountedAndRecorded() throws InterruptedException {
    park("A");
    fixture.process(sequenced("A", 2));

    assertThat(TestRequests.redrive(fixture, "A", OPERATOR))
        .extracting(ItemResult::processed, ItemResult::heldCount, ItemResult::groupState)
        .containsExactly(2, 0, GroupState.OPEN);
    assertThat(fixture.query("select action || ' ' || messages from operator_action"))
        .containsExactly("redrive 2");
    assertThat(
            new GroupQueries(fixture.database().jdbi(), ProcessingFixture.CONSUMER_GROUP)
                .counts()
                .redriven())
        .isEqualTo(2);
  }

  @Test
  void countsIncludeBlockedGroupsAndHeldMessages() {
    park("A");
    fixture.process(sequenced("A", 2));
    fixture.process(sequenced("B", 2));
    operations.execute(key("C"), StateAction.PAUSE, OPERATOR);

    GroupCounts counts =
        new GroupQueries(fixture.database().jdbi(), ProcessingFixture.CONSUMER_GROUP).counts();
    assertThat(counts.groups())
        .containsEntry(GroupState.PARKED, 1L)
        .containsEntry(GroupState.WAITING, 1L)
        .containsEntry(GroupState.PAUSED, 1L);
    assertThat(counts.held()).isEqualTo(3);
    assertThat(
            new ReportQueries(fixture.database().jdbi(), ProcessingFixture.CONSUMER_GROUP)
                .groups(EnumSet.of(GroupState.PARKED), 10))
        .extracting(group -> group.key().name())
        .containsExactly("A");
  }

  @Test
  void replayRecordsItsAttemptFirstAndIsReported() throws Exception {
    park("A");
    operations.execute(key("A"), new SkipHeadAction(ExpectedHead.ANY), OPERATOR);
    DeadLetters.DeadLetter letter =
        new DeadLetters(fixture.database().jdbi())
            .find(ProcessingFixture.CONSUMER_GROUP, "test", "A/1")
            .orElseThrow();
    List<String> committedAttempts = new ArrayList<>();
    fixture.handlerDoes((_, _) -> {
      committedAttempts.addAll(fixture.query("select attempts from held_message"));
      return Optional.empty();
    });

    fixture.processing().redrives().replay(letter.key(), letter.row(), HandlerSlot.NONE, _ -> {});

    assertThat(committedAttempts).containsExactly("4");
    assertThat(fixture.attempts()).endsWith(4);
  }

  @Test
  void deadLetterIsReplayedOnceAndOnlyWhenItSucceeds() throws Exception {
    park("A");
    operations.execute(key("A"), new SkipHeadAction(ExpectedHead.ANY), OPERATOR);
    DeadLetters letters = new DeadLetters(fixture.database().jdbi());
    DeadLetters.DeadLetter letter =
        letters.find(ProcessingFixture.CONSUMER_GROUP, "test", "A/1").orElseThrow();
    fixture.handlerFails();
    assertThatThrownBy(() ->
            fixture
                .processing()
                .redrives()
                .replay(letter.key(), letter.row(), HandlerSlot.NONE, _ -> {}))
        .hasMessageContaining("the handler is broken");
    assertThat(letters.list(ProcessingFixture.CONSUMER_GROUP)).hasSize(1);

    fixture.handlerSucceeds();
    assertThat(
            fixture
                .processing()
                .redrives()
                .replay(letter.key(), letter.row(), HandlerSlot.NONE, _ -> {}))
        .isTrue();
    assertThat(
            fixture
                .processing()
                .redrives()
                .replay(letter.key(), letter.row(), HandlerSlot.NONE, _ -> {}))
        .isFalse();
    assertThat(fixture.effects("A")).containsExactly("1");
    assertThat(letters.list(ProcessingFixture.CONSUMER_GROUP)).isEmpty();
  }

  private void park(String group) {
    fixture.handlerFails();
    fixture.processWithRetries(sequenced(group, 1));
    fixture.handlerSucceeds();
    assertThat(state(group)).isEqualTo(GroupState.PARKED);
    assertThat(explain(group))
        .contains("failed for /test/" + group + "#1 in all of its 3 attempts");
  }

  private HeldRow head(String group) {
    return fixture
        .database()
        .jdbi()
        .inTransaction(handle ->
            new GroupHeads().head(handle, key(group), Reason.ATTEMPTS.label()).orElseThrow());
  }

  private GroupState state(String group) {
    return report.show(key(group)).orElseThrow().group().state();
  }

  private String explain(String group) {
    return Explanation.of(report.show(key(group)).orElseThrow(), CommandHints.PLAIN);
  }
}
