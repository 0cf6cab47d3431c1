package dev.lanekeeper.worker.operate;

import static dev.lanekeeper.core.store.inbox.Fate.APPLIED;
import static dev.lanekeeper.core.store.inbox.Fate.CONFLICT;
import static dev.lanekeeper.core.store.inbox.Fate.DUPLICATE;
import static dev.lanekeeper.core.store.inbox.Fate.HELD;
import static dev.lanekeeper.core.store.inbox.Fate.IGNORED;
import static dev.lanekeeper.core.store.inbox.Fate.REJECTED;
import static dev.lanekeeper.core.store.inbox.Fate.STALE;
import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.Messages.unsequenced;
import static dev.lanekeeper.testing.Messages.with;
import static dev.lanekeeper.testing.RecordedStream.plain;
import static dev.lanekeeper.testing.RecordedStream.read;
import static dev.lanekeeper.testing.RecordedStream.rules;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.api.Fingerprint;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.InboxBody;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.message.QueueGroup;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.HandlerSlot;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.store.consumer.Rule;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.inbox.Fate;
import dev.lanekeeper.engine.internal.operate.DeadLetters;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.Messages;
import dev.lanekeeper.testing.ProcessingFixture;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Processes messages with the rules for keys, sequences and types, on every database. */
@ParameterizedClass
@EachDatabase
class ExistingStreamsIT {
  private static final String RISING = "--sequence-rule rising";

  private final DatabaseProduct product;
  private final ProcessingFixture fixture;

  ExistingStreamsIT(DatabaseProduct product) {
    this.product = product;
    fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  @Test
  void resendWithSwappedKeysIsADuplicate() {
    use("--dedup-key key");
    assertThat(deliver("swapped-keys")).containsExactly(APPLIED, DUPLICATE, APPLIED, DUPLICATE);
  }

  @Test
  void resendWithANewTimestampIsADuplicateIfOnlyTheIdIsCompared() {
    use("--dedup-key json:/id");
    deliver(plain("", "{\"id\":1,\"at\":1}"), plain("", "{\"id\":1,\"at\":2}"));
    assertThat(fixture.query("select last_error from held_message"))
        .singleElement()
        .asString()
        .contains("differ at \"/at\".", "two events, and --dedup-key", "--dedup-compare id");

    use("--dedup-key json:/id --dedup-compare id");
    fixture
        .processing()
        .redrives()
        .redriveNext(
            ProcessingFixture.key(QueueGroup.name("broker-a", 0)), "ann", HandlerSlot.NONE);

    assertThat(deliver(plain("", "{\"id\":1,\"at\":3}"), plain("", "{\"id\":2,\"at\":3}")))
        .containsExactly(DUPLICATE, APPLIED);
    assertNothingIsHeld();
  }

  @Test
  void keysThatWereStoredUnsortedAreFoundInAnyOrder() {
    fixture.uses(rules("--dedup-key key").with(Rule.KEY_ORDER, Rule.KEYS_AS_SENT));
    deliver(plain("b a", "{}"), plain("g c a f b e d", "{}"));

    assertThat(
            deliver(plain("a b", "{}"), plain("d g b a c f e", "{}"), plain("g c a f b e x", "{}")))
        .containsExactly(DUPLICATE, DUPLICATE, APPLIED);
    assertThat(share(plain("x y", "{}"), plain("y x", "{}"))).isFalse();
    assertThat(fixture.query("select event_id from effect_log")).contains("b a").hasSize(3);
  }

  @Test
  void onlyOneOfTwoDeadLettersWithSwappedKeysIsReplayed() throws Exception {
    try (ProcessingFixture dead =
        new ProcessingFixture(product, OnExhausted.SKIP, FirstSequence.ONE)) {
      dead.uses(rules("--dedup-key key").with(Rule.KEY_ORDER, Rule.KEYS_AS_SENT));
      dead.handlerFails();
      dead.processWithRetries(dead.grouped(plain("b a", "1")));
      dead.processWithRetries(dead.grouped(plain("a b", "2")));
      dead.handlerSucceeds();
      List<DeadLetters.DeadLetter> letters = new ArrayList<>();
      new DeadLetters(dead.database().jdbi())
          .forEach(ProcessingFixture.CONSUMER_GROUP, letters::add);

      for (String id : List.of("a b", "b a")) {
        DeadLetters.DeadLetter letter =
            letters.stream()
                .filter(each -> each.dedupKey().id().equals(id))
                .findFirst()
                .orElseThrow();
        dead.processing().redrives().replay(letter.key(), letter.row(), HandlerSlot.NONE, _ -> {});
      }

      assertThat(dead.query("select event_id from effect_log")).containsExactly("a b");
    }
  }

  @ParameterizedTest
  @EnumSource
  void resendWithReorderedMembersIsADuplicate(InboxBody body) {
    use("--dedup-key key");
    fixture.setInboxBody(body);

    assertThat(deliver("reordered-json-members")).containsOnly(APPLIED, DUPLICATE);
    assertThat(fixture.runs()).isEqualTo(6);
    assertThat(fixture.query("select fingerprint from inbox where event_id = 'p-1'"))
        .containsExactly(Fingerprint.of(null, read("reordered-json-members").get(0).body()).hex());
    assertThat(
            deliver(
                plain("k", "{'a':1,'b':2}"),
                plain("k", "{'b':1,'a':2}"),
                plain("k", "{'a':2,'b':1}")))
        .containsExactly(APPLIED, CONFLICT, DUPLICATE);
  }

  @Test
  void sequenceCanStartAtZero() {
    use("--first-sequence 0");
    assertThat(deliver("sequences-from-zero")).hasSize(6).containsOnly(APPLIED);

    assertThat(
            deliver(unsequenced("A", "x"), sequenced("A", 1), sequenced("A", 0), sequenced("A", 0)))
        .containsExactly(APPLIED, HELD, APPLIED, DUPLICATE);
    fixture.drain("A");
    assertThat(fixture.effects("A")).containsExactly("x", "0", "1");
  }

  @Test
  void parkedZeroIsRedrivenAfterTheRuleIsCorrected() {
    deliver("sequences-from-zero");
    assertThat(fixture.query("select last_error from held_message where why = 'rejected'").get(0))
        .contains("--first-sequence 0");

    use("--first-sequence 0");
    fixture.redrive("c-a");
    assertThat(fixture.effects("c-a")).containsExactly("c-a-v0", "c-a-v1", "c-a-v2");
  }

  @Test
  void risingSequenceAllowsGaps() {
    use(RISING);
    assertThat(deliver("one-counter-for-all-groups")).hasSize(8).containsOnly(APPLIED);
    assertThat(share(sequenced("A", 0), sequenced("A", 7), sequenced("B", 1L << 62))).isTrue();
    assertThat(share(sequenced("A", 20), sequenced("A", 10))).isFalse();
  }

  @Test
  void eventThatIsNotHigherIsStaleAndKeepsItsBody() {
    use(RISING);
    fixture.setInboxBody(InboxBody.HASH);

    assertThat(
            deliver(
                sequenced("A", 9),
                sequenced("A", 4),
                with(sequenced("A", 9), "CE_id", "other"),
                sequenced("A", 4)))
        .containsExactly(APPLIED, STALE, STALE, DUPLICATE);
    assertThat(fixture.effects("A")).containsExactly("9");
    assertThat(
            fixture.query("select event_id from inbox where fate = 'stale' and body is not null"))
        .containsExactlyInAnyOrder("4", "other");
  }

  @Test
  void heldRisingMessagesAreJudgedInTheOrderOfArrival() {
    use(RISING);
    fixture.handlerFails();
    deliver(sequenced("A", 0), sequenced("A", 30), sequenced("A", 50), sequenced("A", 40));
    fixture.handlerSucceeds();
    fixture.redrive("A");

    assertThat(fixture.effects("A")).containsExactly("0", "30", "50");
    assertNothingIsHeld();
  }

  @Test
  void waitingGroupsContinueAfterAChangeToRising() {
    deliver(sequenced("A", 5), sequenced("A", 3), sequenced("B", 4));
    use(RISING);
    deliver(sequenced("A", 9));
    fixture.backdateGroups();
    fixture.processing().gapTimeout().parkOverdue();
    drainAll();

    assertThat(fixture.effects("A")).containsExactly("3", "5", "9");
    assertThat(fixture.effects("B")).containsExactly("4");
  }

  @Test
  void eventsBeforeTheFirstSeenNumberBecomeDeadLetters() {
    use("--first-sequence any");

    assertThat(deliver("two-counters-in-one-group"))
        .containsExactly(APPLIED, STALE, STALE, APPLIED);
    assertThat(
            fixture.query(
                "select event_id from held_message where status = 'dead' and why = 'stale'"))
        .containsExactlyInAnyOrder("till-7", "till-8");

    fixture
        .database()
        .jdbi()
        .useHandle(handle -> handle.execute("delete from inbox where fate = 'applied'"));
    assertThat(deliver("two-counters-in-one-group")).containsOnly(DUPLICATE);
  }

  @Test
  void sequenceNumbersCanExceed32Bits() {
    use("--first-sequence any");
    long first = 1L << 40;
    deliver(sequenced("A", first), sequenced("A", first + 2));
    fixture.processWithRetries(Messages.redelivered(sequenced("B", first), 2));
    deliver(sequenced("A", first + 1), sequenced("B", first + 1));
    drainAll();

    assertThat(fixture.failures()).isEmpty();
    assertThat(fixture.runs()).isEqualTo(5);
  }

  @Test
  void sequencesCanBeIgnored() {
    use("--sequence-rule none");
    deliver("two-counters-in-one-group");
    assertThat(fixture.effects("c-t")).containsExactly("web-41", "till-7", "till-8", "web-42");
  }

  @Test
  void eventsWithTheirIdInTheBodyAreAppliedOnce() {
    use("--dedup-key json:/eventId");
    assertThat(deliver("ids-in-the-body"))
        .containsExactly(APPLIED, APPLIED, DUPLICATE, APPLIED, DUPLICATE);
  }

  @Test
  void ignoredTypesAdvanceTheSequence() {
    use("--ignore-types paid,shop.newsletter.opened.v1");
    List<RawMessage> messages = new ArrayList<>(read("unwanted-types"));
    Collections.reverse(messages.subList(5, 10)); // The second group's messages are held first.

    assertThat(share(messages.get(0), messages.get(1))).isFalse();
    messages.forEach(this::deliver);
    drainAll();

    assertThat(fixture.effects("c-a")).containsExactly("c-a-1", "c-a-3", "c-a-5");
    assertThat(fixture.effects("c-b")).containsExactly("c-b-1", "c-b-3", "c-b-5");
    assertThat(fixture.query("select event_id from inbox where fate = 'ignored'")).hasSize(4);
    assertThat(deliver(plain("", "has no id"))).containsExactly(IGNORED);
    assertNothingIsHeld();
  }

  @Test
  void heldMessageKeepsItsKeysUnderOtherRules() {
    use("--group-key json:/g --dedup-key message-id --type-key json:/t --sequence-key json:/n");
    RawMessage message = plain("7", "{'g':'A','t':'old','n':1}");
    fixture.handlerFails();
    deliver(message);

    use("--group-key key --dedup-key key --type-key key --sequence-key key");
    fixture.handlerSucceeds();
    fixture.redrive("A");

    assertThat(fixture.effects("A")).containsExactly(message.messageId());
    assertThat(fixture.query("select type || sequence from inbox")).containsExactly("old1");
  }

  @Test
  void heldMessagesWithoutKeysMoveToTheirGroupsBeforeNewOnes() {
    use("--group-key json:/typo --dedup-key key");
    assertThat(
            deliver(
                plain("1", "{'g':'A'}"),
                plain("2", "{'g':'B'}"),
                plain("1", "{'g':'A'}"),
                plain("3", "{'g':'A'}")))
        .containsExactly(REJECTED, HELD, HELD, HELD);

    use("--group-key json:/g --dedup-key key");
    fixture.processing().waiting().regroupParkedQueues();
    deliver(plain("4", "{'g':'A'}"));
    drainAll();

    assertThat(fixture.effects("A")).containsExactly("1", "3", "4");
    assertThat(fixture.effects("B")).containsExactly("2");
    assertNothingIsHeld();
  }

  @Test
  void handlerThatNamesGroupsGetsItsMessagesOnceAGroupKeyIsSet() {
    use("--dedup-key key");
    fixture.bodiesBelongTo("A");
    assertThat(deliver(plain("1", "{'g':'A'}"), plain("2", "{'g':'A'}")))
        .containsExactly(REJECTED, HELD);

    use("--group-key json:/g --dedup-key key");
    fixture.processing().waiting().regroupParkedQueues();
    drainAll();
    assertThat(fixture.effects("A")).containsExactly("1", "2");
  }

  @Test
  void explanationSuggestsTheKeyOnlyWhileNoKeyRepeats() {
    deliver(plain("a", "1"), plain("b", "2"));
    assertThat(explainQueue()).contains("--dedup-key key", "more parallelism");

    deliver(plain("b", "3"));
    assertThat(explainQueue()).contains("keys that repeat").doesNotContain("--dedup-key key");
  }

  @Test
  void explanationNeedsNoRedriveAfterANewGroupKey() {
    deliver(
        plain("7", "{'op':'c','before':null,'after':{},'source':{'connector':'mysql'},'ts_ms':1}"));

    assertThat(explainQueue())
        .contains("--group-key key", "They then process the held messages.")
        .doesNotContain("groups redrive");
  }

  @Test
  void duplicateWithOtherContentIsReportedWithItsFields() {
    use("--dedup-key json:/id --dedup-compare id");
    String first = "{'id':1,'order':{'step':1,'total':5}}";

    deliver(
        plain("", first),
        plain("", first),
        plain("", "{'id':1,'order':{'step':2,'total':5},'note':'secret'}"));

    String difference = "the bodies differ at \"/order/step\", \"/note\"";
    assertThat(fixture.changes()).containsExactly("dropped: " + difference);
    assertThat(fixture.query("select error from group_history order by number"))
        .containsExactly("", difference);
  }

  private String explainQueue() {
    return Explanation.of(
        new GroupReport(fixture.database().jdbi())
            .show(ProcessingFixture.key(QueueGroup.name("broker-a", 0)))
            .orElseThrow(),
        CommandHints.PLAIN);
  }

  private void use(String options) {
    fixture.uses(rules(options));
  }

  private List<Fate> deliver(String stream) {
    return deliver(read(stream).toArray(RawMessage[]::new));
  }

  private List<Fate> deliver(RawMessage... messages) {
    return Stream.of(messages)
        .map(raw -> ((Outcome.Settled) fixture.processWithRetries(fixture.grouped(raw))).fate())
        .toList();
  }

  private boolean share(RawMessage... messages) {
    return fixture.applyTogether(List.of(messages));
  }

  private void drainAll() {
    fixture.groupsToDrain().forEach(key -> fixture.drain(key.name()));
  }

  private void assertNothingIsHeld() {
    assertThat(fixture.query("select event_id from held_message")).isEmpty();
    assertThat(fixture.query("select state || held_count from message_group"))
        .containsOnly("open0");
  }
}
