package dev.lanekeeper.worker.verify;

import static dev.lanekeeper.testing.Messages.last;
import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.Messages.unsequenced;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.api.Receipt;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.HandlerSlot;
import dev.lanekeeper.core.store.consumer.ConsumerRules;
import dev.lanekeeper.core.store.consumer.RecordedRules;
import dev.lanekeeper.core.store.consumer.Rule;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.retention.OldRows;
import dev.lanekeeper.engine.internal.operate.DeadLetters;
import dev.lanekeeper.engine.internal.operate.DiscardAction;
import dev.lanekeeper.engine.internal.operate.ExpectedHead;
import dev.lanekeeper.engine.internal.operate.GroupOperations;
import dev.lanekeeper.engine.internal.operate.Operator;
import dev.lanekeeper.engine.internal.operate.Payload;
import dev.lanekeeper.engine.internal.operate.ReplaceHeadAction;
import dev.lanekeeper.engine.internal.operate.SkipHeadAction;
import dev.lanekeeper.testing.DeferredRows;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.Messages;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.RecordedStream;
import dev.lanekeeper.worker.verify.Finding.Kind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the findings of {@code verify}, on every database. */
@ParameterizedClass
@EachDatabase
class VerificationTest {
  private static final Operator OPERATOR = new Operator("ada", "because of a test");

  private final ProcessingFixture fixture;
  private final List<Finding> findings = new ArrayList<>();

  VerificationTest(DatabaseProduct product) {
    fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  /** Spans more than one chunk, with a resend at the end of the first chunk. */
  @Test
  void messagesAppliedOnceAndInOrderPass() {
    List<RawMessage> sent = new ArrayList<>();
    for (int i = 1; i <= 260; i++) {
      sent.add(sequenced("A", i));
      sent.add(sequenced("B", i));
    }
    sent.forEach(fixture::process);
    sent.add(499, sent.get(498));

    VerificationTotals totals = verify(sent.toArray(RawMessage[]::new));
    assertThat(findings).isEmpty();
    assertThat(totals).isEqualTo(new VerificationTotals(521, 520, 520, Map.of()));
    assertThat(totals.isSuccessful()).isTrue();
  }

  @Test
  void deferredMessageIsNeitherMissingNorHeld() {
    RawMessage applied = sequenced("A", 1);
    RawMessage waiting = sequenced("A", 2);
    fixture.process(applied);
    DeferredRows.add(fixture, applied, waiting);

    assertThat(verify(applied, waiting))
        .isEqualTo(new VerificationTotals(2, 2, 1, Map.of(Finding.Kind.DEFERRED, 1L)));
  }

  @Test
  void verificationWithoutReceiptsDoesNotPass() {
    assertThat(verify()).isEqualTo(new VerificationTotals(0, 0, 0, Map.of()));
    assertThat(verify().isSuccessful()).isFalse();
  }

  @Test
  void unrecordedMessageIsMissing() {
    fixture.process(sequenced("A", 1));

    VerificationTotals totals = verify(sequenced("A", 1), sequenced("A", 2), sequenced("B", 1));
    assertThat(totals).isEqualTo(new VerificationTotals(3, 3, 1, Map.of(Kind.MISSING, 2L)));
    assertThat(totals.isSuccessful()).isFalse();
    assertThat(findings)
        .extracting(Finding::toString)
        .containsExactly(
            "A 2: missing: its group is open at 1: it was not received yet, or is lost",
            "B 1: missing: no message of its group was received yet, or --topic or --group is"
                + " wrong");
  }

  @Test
  void messagesWithoutSequenceAreMatchedById() {
    fixture.process(unsequenced("A", "x"));

    VerificationTotals totals = verify(unsequenced("A", "x"), unsequenced("A", "y"));
    assertThat(totals).isEqualTo(new VerificationTotals(2, 2, 1, Map.of(Kind.MISSING, 1L)));
    assertThat(findings)
        .extracting(Finding::toString)
        .containsExactly(
            "A id 'y': missing: its group is open at 0: it was not received yet, or is lost");
  }

  @Test
  void expiredMessagesPassUnlessTheirContentDiffers() {
    RawMessage[] sent = {sequenced("A", 1), unsequenced("B", "x")};
    Arrays.stream(sent).forEach(fixture::process);
    OldRows.expire(fixture.database().jdbi(), 8);

    VerificationTotals totals = verify(sent);
    assertThat(totals).isEqualTo(new VerificationTotals(2, 2, 0, Map.of(Kind.EXPIRED, 2L)));
    assertThat(totals.isSuccessful()).isTrue();
    assertThat(findings).isEmpty();

    totals = verify(sequenced("A", 1), sequenced("A", 1, "{}"));
    assertThat(totals.discrepancies()).containsOnlyKeys(Kind.OTHER_CONTENT);
    assertThat(totals.isSuccessful()).isFalse();
  }

  @Test
  void forgottenMessageIsReportedAsMissingWithAHint() {
    fixture.process(sequenced("A", 1));
    fixture.process(sequenced("A", 2));
    execute("delete from inbox where event_id = '1'");

    assertThat(verify(sequenced("A", 1), sequenced("A", 2)).discrepancies())
        .containsOnlyKeys(Kind.MISSING);
    assertThat(findings.get(0).detail()).contains("its group has passed it, and is at 2");
  }

  @Test
  void deadLetterThatWasReplayedLaterIsOutOfOrder() throws Exception {
    fixture.handlerFails();
    fixture.processWithRetries(sequenced("A", 1));
    fixture.handlerSucceeds();
    new GroupOperations(fixture.database().jdbi())
        .execute(ProcessingFixture.key("A"), new SkipHeadAction(ExpectedHead.ANY), OPERATOR);
    fixture.process(sequenced("A", 2));
    fixture.process(sequenced("A", 3));
    assertThat(verify(sequenced("A", 1), sequenced("A", 2)).discrepancies())
        .containsOnly(Map.entry(Kind.DEAD_LETTERED, 1L));
    assertThat(findings.get(0).detail()).contains("dead-lettered: attempts", "handler is broken");

    var letter =
        new DeadLetters(fixture.database().jdbi())
            .find(ProcessingFixture.CONSUMER_GROUP, "test", "A/1")
            .orElseThrow();
    fixture.processing().redrives().replay(letter.key(), letter.row(), HandlerSlot.NONE, _ -> {});
    findings.clear();
    assertThat(verify(sequenced("A", 1), sequenced("A", 2), sequenced("A", 3)))
        .isEqualTo(new VerificationTotals(3, 3, 2, Map.of(Kind.OUT_OF_ORDER, 1L)));
    assertThat(findings.get(0))
        .hasToString("A 2: out of order: applied before sequence 1 of its group");
  }

  @Test
  void discardedDeadLetterIsCountedButPasses() {
    fixture.handlerFails();
    fixture.processWithRetries(sequenced("A", 1));
    fixture.handlerSucceeds();
    new GroupOperations(fixture.database().jdbi())
        .execute(ProcessingFixture.key("A"), new SkipHeadAction(ExpectedHead.ANY), OPERATOR);
    fixture.process(sequenced("A", 2));
    DeadLetters letters = new DeadLetters(fixture.database().jdbi());
    DeadLetters.DeadLetter letter =
        letters.find(ProcessingFixture.CONSUMER_GROUP, "test", "A/1").orElseThrow();
    new GroupOperations(fixture.database().jdbi())
        .execute(letter.key(), new DiscardAction(letter), OPERATOR);

    VerificationTotals totals = verify(sequenced("A", 1), sequenced("A", 2));
    assertThat(totals).isEqualTo(new VerificationTotals(2, 2, 1, Map.of(Kind.DISCARDED, 1L)));
    assertThat(totals.isSuccessful()).isTrue();
    assertThat(findings.get(0).detail()).contains("handler is broken");
  }

  @Test
  void commitOrderIsCheckedAcrossASequenceGap() {
    fixture.process(sequenced("A", 1));
    fixture.process(sequenced("A", 2));
    execute("update inbox set sequence = 9, event_id = '9' where event_id = '1'");

    assertThat(verify(sequenced("A", 2)).isSuccessful()).isTrue();
    VerificationTotals totals =
        verify(sequenced("A", 9, new String(sequenced("A", 1).body(), UTF_8)));
    assertThat(totals.discrepancies()).containsOnlyKeys(Kind.OUT_OF_ORDER);
  }

  @Test
  void twoMessagesUnderOneSequenceAreReportedAsAppliedTwice() {
    fixture.process(sequenced("A", 1));
    execute(
        """
        insert into inbox
          (consumer_group, source, event_id, topic, message_group, sequence, fingerprint,
           fate, attempts, received_at, settled_at, message_id, delivery_attempt)
        select consumer_group, source, 'other', topic, message_group, sequence, fingerprint,
               fate, attempts, received_at, settled_at, message_id, delivery_attempt
          from inbox
        """);

    assertThat(verify(sequenced("A", 1)).discrepancies()).containsOnly(Map.entry(Kind.TWICE, 1L));
    assertThat(findings.get(0).detail()).isEqualTo("2 messages were applied under its sequence");
  }

  @Test
  void differentBodyOrGroupIsReportedAsOtherContent() {
    fixture.process(sequenced("A", 1));
    fixture.process(sequenced("A", 2));
    execute("update inbox set message_group = 'elsewhere' where event_id = '2'");

    assertThat(verify(sequenced("A", 1, "{\"other\":true}"), sequenced("A", 2)).discrepancies())
        .containsOnly(Map.entry(Kind.OTHER_CONTENT, 2L));
    assertThat(findings.get(0).detail())
        .isEqualTo("applied with the fingerprint " + Receipts.fingerprint(sequenced("A", 1)));
    assertThat(findings.get(1).detail()).isEqualTo("applied as sequence 2 of group elsewhere");
  }

  @Test
  void equivalentJsonCountsAsTheSameContent() {
    fixture.process(sequenced("A", 1, "{\"n\":1.50,\"m\":2}"));
    assertThat(verify(sequenced("A", 1, "{ \"m\": 2, \"n\": 15e-1 }")).isSuccessful()).isTrue();
  }

  @Test
  void waitingAndParkedMessagesAreReportedAsHeld() {
    fixture.process(sequenced("A", 2));
    fixture.handlerFails();
    fixture.processWithRetries(sequenced("B", 1));
    fixture.process(sequenced("B", 2));

    assertThat(verify(sequenced("A", 2), sequenced("B", 1), sequenced("B", 2)).discrepancies())
        .containsOnly(Map.entry(Kind.HELD, 3L));
    assertThat(findings)
        .extracting(Finding::detail)
        .containsExactly("early", "attempts: the handler is broken", "behind");
  }

  @Test
  void messageAfterTheEndOfItsGroupIsReportedAsADeadLetter() {
    fixture.process(last("A", 1));
    fixture.process(sequenced("A", 2));

    assertThat(verify(last("A", 1), sequenced("A", 2)).discrepancies())
        .containsOnly(Map.entry(Kind.DEAD_LETTERED, 1L));
    assertThat(findings.get(0).detail()).startsWith("rejected: ended");
  }

  /** The applied message passes. The conflicting one is detected by its fingerprint. */
  @Test
  void conflictingMessageIsReportedAsOtherContent() {
    fixture.process(sequenced("A", 1));
    RawMessage other = sequenced("A", 1, "{\"other\":true}");
    fixture.process(other);

    assertThat(verify(sequenced("A", 1)).isSuccessful()).isTrue();
    assertThat(verify(other).discrepancies()).containsOnlyKeys(Kind.OTHER_CONTENT);
  }

  @Test
  void correctedMessagePassesWithTheOriginalOrTheCorrectedReceipt() {
    fixture.handlerFails();
    fixture.processWithRetries(sequenced("A", 1));
    fixture.handlerSucceeds();
    new GroupOperations(fixture.database().jdbi())
        .execute(
            ProcessingFixture.key("A"),
            new ReplaceHeadAction(
                ExpectedHead.ANY,
                new Payload(
                    "{\"corrected\":true}".getBytes(java.nio.charset.StandardCharsets.UTF_8))),
            OPERATOR);
    assertThat(verify(sequenced("A", 1)).discrepancies()).containsOnly(Map.entry(Kind.HELD, 1L));
    assertThat(findings.get(0).detail()).isEqualTo("corrected, and not processed since");

    fixture.redrive("A");
    assertThat(verify(sequenced("A", 1)).isSuccessful()).isTrue();
    assertThat(verify(sequenced("A", 1, "{\"corrected\":true}")).isSuccessful()).isTrue();
    assertThat(verify(sequenced("A", 1, "{\"other\":true}")).discrepancies())
        .containsOnlyKeys(Kind.OTHER_CONTENT);
  }

  @Test
  void ignoredMessageIsAcceptedAndStaleMessageIsReported() {
    fixture.uses(RecordedStream.rules("--sequence-rule rising --ignore-types unwanted"));
    RawMessage ignored = Messages.with(sequenced("A", 5), "CE_type", "unwanted");
    RawMessage stale = sequenced("A", 3);
    fixture.process(ignored);
    fixture.process(stale);

    assertThat(verify(ignored).isSuccessful()).isTrue();
    assertThat(verify(stale).of(Finding.Kind.STALE)).isOne();
  }

  @ParameterizedTest
  @ValueSource(strings = {"key", "message-id", "property:CE_subject,key"})
  void messagesAreFoundByTheWorkersDedupKey(String rule) {
    useDedupKey(rule);
    RawMessage plain = withKey("e-1", unsequenced("A", "e-1"));
    RawMessage encoded = withKey("pay%3A2", unsequenced("A", "pay:2"));
    RawMessage ledger =
        withKey("B%2F1:1", Messages.with(sequenced("B/1", 1), "CE_source", "/ledger/orders/B%2F1"));
    List.of(plain, encoded, ledger).forEach(fixture::process);

    assertThat(verify(plain, encoded, ledger, unsequenced("A", "lost")))
        .isEqualTo(new VerificationTotals(4, 4, 3, Map.of(Kind.MISSING, 1L)));
    assertThat(findings).singleElement().asString().startsWith("A id 'lost': missing");
  }

  @Test
  void exportedEventIsFoundUnderTheKeyThatAnApplicationSent() {
    useDedupKey("key");
    fixture.process(withKey("pay:1", unsequenced("A", "pay:1")));

    assertThat(verify(unsequenced("A", "pay:1")).isSuccessful()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"key", "json:/id"})
  void messageFromBeforeAChangeOfTheDedupKeyIsFound(String rule) {
    fixture.process(sequenced("A", 1));
    useDedupKey(rule);

    assertThat(verify(sequenced("A", 1)).isSuccessful()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"json:/id", "key,tag"})
  void dedupKeyThatReceiptsLackIsNamedInsteadOfLostMessages(String rule) {
    useDedupKey(rule);
    fixture.process(unsequenced("A", "x"));

    assertThatThrownBy(() -> verify(unsequenced("A", "x")))
        .hasMessageContainingAll("cannot be verified", "--dedup-key " + rule);
    assertThat(findings).isEmpty();
  }

  private void useDedupKey(String rule) {
    ConsumerRules rules = ConsumerRules.DEFAULT.with(Rule.DEDUP_KEY, rule);
    fixture.uses(rules);
    fixture
        .database()
        .jdbi()
        .useTransaction(
            handle -> new RecordedRules().write(handle, ProcessingFixture.CONSUMER_GROUP, rules));
  }

  /** Returns a message with a RocketMQ key and a subject, as the producer tool sends it. */
  private static RawMessage withKey(String key, RawMessage message) {
    return new RawMessage(
        message.topic(),
        message.messageGroup(),
        message.tag(),
        key,
        Messages.with(message, "CE_subject", message.messageGroup()).properties(),
        message.body(),
        message.messageId(),
        1,
        message.bornAt());
  }

  private VerificationTotals verify(RawMessage... sent) {
    Iterator<Receipt> receipts = Arrays.stream(sent).map(Receipts::of).iterator();
    return new Verification(
            fixture.database().jdbi(), ProcessingFixture.CONSUMER_GROUP, "test", findings::add)
        .compare(() -> receipts.hasNext() ? Optional.of(receipts.next()) : Optional.empty());
  }

  private void execute(String sql) {
    fixture.database().jdbi().useHandle(handle -> handle.execute(sql));
  }
}
