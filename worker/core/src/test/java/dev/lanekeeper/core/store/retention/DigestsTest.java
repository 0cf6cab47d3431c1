package dev.lanekeeper.core.store.retention;

import static dev.lanekeeper.testing.Messages.last;
import static dev.lanekeeper.testing.Messages.sentTo;
import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.Messages.unsequenced;
import static dev.lanekeeper.testing.Messages.with;
import static dev.lanekeeper.testing.ProcessingFixture.CONSUMER_GROUP;
import static dev.lanekeeper.testing.ProcessingFixture.key;
import static dev.lanekeeper.testing.RecordedStream.plain;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.config.OnUnknownEffect;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.Deferrals;
import dev.lanekeeper.core.process.Envelope;
import dev.lanekeeper.core.process.HandlerSlot;
import dev.lanekeeper.core.process.ListenerCalls;
import dev.lanekeeper.core.process.ListenerHandler;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.store.consumer.ConsumerRules;
import dev.lanekeeper.core.store.consumer.RecordedRules;
import dev.lanekeeper.core.store.consumer.Rule;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.held.HeldRow;
import dev.lanekeeper.core.store.held.Reason;
import dev.lanekeeper.core.store.inbox.Fate;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.RecordedStream;
import dev.lanekeeper.testing.TestDatabase;
import dev.lanekeeper.testing.TestDelivery;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An event is recognized after its inbox row has expired. */
@ParameterizedClass
@EachDatabase
class DigestsTest {
  private static final Outcome CONFLICT = new Outcome.Parked(Fate.CONFLICT, Reason.CONFLICT);
  private static final Optional<Duration> MONTH = Optional.of(Duration.ofDays(30));

  @AutoClose private final ProcessingFixture fixture;

  DigestsTest(DatabaseProduct product) {
    fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
  }

  @Test
  void repeatsAreSkippedAfterTheirGroupsWereDeleted() {
    List<RawMessage> file = List.of(unsequenced("idle", "x"), sequenced("A", 1), last("A", 2));
    file.forEach(fixture::process);
    expire(8);
    expire(100);
    assertThat(fixture.query("select name from message_group")).isEmpty();

    file.forEach(this::assertDuplicate);

    assertThat(fixture.runs()).isEqualTo(3);
    assertThat(fixture.process(unsequenced("idle", "y"))).isInstanceOf(Outcome.Applied.class);
  }

  @Test
  void lateResendOfANumberedEventDoesNotParkItsGroup() {
    applyAndExpire(sentTo("a:0", 1, sequenced("A", 1)));

    assertDuplicate(sentTo("a:0", 2, sequenced("A", 1)));
  }

  @Test
  void otherContentOrTypeIsAConflict() {
    applyAndExpire(unsequenced("A", "x"), unsequenced("B", "x"));

    assertThat(fixture.process(unsequenced("A", "x", "{}"))).isEqualTo(CONFLICT);
    assertThat(fixture.process(with(unsequenced("B", "x"), "CE_type", "other")))
        .isEqualTo(CONFLICT);
    assertThat(fixture.redrive("A")).singleElement().isInstanceOf(Outcome.Parked.class);
    assertThat(fixture.runs()).isEqualTo(2);
  }

  @Test
  void otherContentIsADuplicateIfOnlyIdsAreCompared() {
    fixture.uses(RecordedStream.rules("--dedup-compare id"));
    applyAndExpire(unsequenced("A", "x"));

    assertDuplicate(unsequenced("A", "x", "{}"));
  }

  /** The purge reads large bodies by themselves, and MariaDB's fast path treats them apart. */
  @ParameterizedTest
  @ValueSource(ints = {1, 20_000})
  void jsonWithoutAContentTypeMayBeFormattedDifferently(int length) {
    fixture.uses(RecordedStream.rules("--dedup-key key"));
    String text = "x".repeat(length);
    applyAndExpire(plain("k", "{'a':1,'b':'" + text + "'}"));

    assertDuplicate(plain("k", "{ 'b':'" + text + "', 'a':1 }"));
  }

  @Test
  void keysInAnotherOrderAreRecognizedWhereTheyAreStoredAsSent() {
    ConsumerRules rules =
        RecordedStream.rules("--dedup-key key").with(Rule.KEY_ORDER, Rule.KEYS_AS_SENT);
    fixture.uses(rules);
    jdbi().useTransaction(handle -> new RecordedRules().write(handle, CONSUMER_GROUP, rules));
    applyAndExpire(plain("e c a d b", "{}"));

    assertDuplicate(plain("b a e d c", "{}"));
  }

  @Test
  void exportOfAnExpiredEventIsRecognizedByItsAlias() {
    fixture.uses(RecordedStream.rules("--dedup-key key"));
    RawMessage sent = plain("pay:1", "{}");
    applyAndExpire(sent);

    assertDuplicate(
        new RawMessage(
            sent.topic(),
            sent.messageGroup(),
            sent.tag(),
            "pay%3A1",
            Map.of("CE_id", "pay:1"),
            sent.body(),
            "exported",
            1,
            sent.bornAt()));
  }

  @Test
  void batchHandlerGetsOnlyTheNewMessages() {
    applyAndExpire(unsequenced("A", "old"));
    List<String> handled = new ArrayList<>();
    fixture.useBatchHandler((batch, _) -> batch.forEach(it -> handled.add(it.dedupKey().id())));
    List<RawMessage> batch = List.of(unsequenced("A", "old"), unsequenced("A", "new"));

    assertThat(fixture.processTogether(batch)).isInstanceOf(Outcome.Split.class);
    assertThat(fixture.processTogether(batch)).isInstanceOf(Outcome.WithDuplicates.class);

    assertThat(handled).containsExactly("new");
  }

  @Test
  void listenerIsNotCalledAgainAloneOrInAnExchange() {
    List<String> calls = new ArrayList<>();
    ListenerHandler listener =
        (message, _) -> {
          calls.add(message.dedupKey().id());
          return Optional.empty();
        };
    fixture.useEffectHandler(listener, OnUnknownEffect.AGAIN);
    applyAndExpire(unsequenced("A", "x"));
    fixture.execute("delete from effect");

    assertDuplicate(unsequenced("A", "x"));
    List<Envelope> wanted =
        Stream.of(unsequenced("A", "x"), unsequenced("B", "new"))
            .map(raw -> TestDelivery.first().envelope(raw))
            .toList();
    ListenerCalls exchanges = fixture.processing().listenerCalls().orElseThrow();

    assertThat(exchanges.exchange(List.of(), wanted).orElseThrow().claimed())
        .extracting(call -> call.envelope().key())
        .containsExactly(key("B"));
    assertThat(calls).containsExactly("x");
  }

  @Test
  void deadLetterOfAnAppliedIdIsNotReplayed() throws Exception {
    applyAndExpire(last("A", 1));
    assertThat(fixture.process(sequenced("A", 1, "{}"))).isInstanceOf(Outcome.DeadLettered.class);

    assertThat(replayDeadLetter()).isFalse();
    assertThat(fixture.runs()).isEqualTo(1);
  }

  @Test
  void deadLetterReplacesTheDigestOfAnIgnoredEvent() throws Exception {
    fixture.uses(RecordedStream.rules("--ignore-types unwanted"));
    applyAndExpire(with(last("A", 1), "CE_type", "unwanted"));
    assertThat(fixture.process(last("A", 1))).isInstanceOf(Outcome.DeadLettered.class);

    assertThat(replayDeadLetter()).isTrue();
    expire(8);
    assertDuplicate(last("A", 1));
  }

  private boolean replayDeadLetter() throws Exception {
    HeldRow letter =
        jdbi()
            .withHandle(handle ->
                handle
                    .select("select * from held_message")
                    .map((row, _) -> HeldRow.read(row))
                    .one());
    return fixture.processing().redrives().replay(key("A"), letter, HandlerSlot.NONE, _ -> {});
  }

  /** A worker of 1.2.0 applies an event again that has only a digest. */
  @Test
  void rowBesideItsDigestExpiresToo() {
    applyAndExpire(unsequenced("A", "x"));
    fixture.execute("update inbox_digest set id_high = id_high + 1");
    fixture.process(unsequenced("A", "x"));
    fixture.process(unsequenced("A", "y"));
    fixture.execute("update inbox_digest set id_high = id_high - 1");

    expire(8);

    assertThat(fixture.query("select count(*) from inbox_digest")).containsExactly("2");
    assertDuplicate(unsequenced("A", "y"));
  }

  @Test
  void limitForgetsOnlyTheOlderEventsOfItsConsumerGroup() {
    applyAndExpire(unsequenced("A", "old"));
    fixture.execute("insert into inbox_digest values (1, 1, -1, 0, 1, 1, 1, 0, 0)");
    OldRows.expire(jdbi(), 20, MONTH);
    assertDuplicate(unsequenced("A", "old"));
    assertThat(forgottenBefore()).isEmpty();
    fixture.process(unsequenced("A", "young"));

    OldRows.expire(jdbi(), 10, MONTH);

    assertThat(forgottenBefore()).isPresent();
    assertThat(fixture.query("select count(*) from inbox_digest")).containsExactly("2");
    assertDuplicate(unsequenced("A", "young"));
    assertThat(fixture.process(unsequenced("A", "old"))).isInstanceOf(Outcome.Applied.class);
  }

  @Test
  void sweepContinuesOverSeveralPages() {
    String numbers =
        TestDatabase.of(fixture.database().product()).numbersTo(ExpiredRows.CHUNK_SIZE + 10);
    jdbi().useHandle(handle -> OldRows.insert(handle, numbers));
    expire(0);

    OldRows.expire(jdbi(), 0, MONTH);

    assertThat(fixture.query("select id_high from inbox_digest")).isEmpty();
  }

  @Test
  void limitKeepsTheDigestOfARepeatThatWasDeferredInTime() {
    applyAndExpire(unsequenced("A", "x"));
    Envelope repeat = TestDelivery.first().envelope(unsequenced("A", "x"));
    Deferrals deferrals = fixture.newProcess().deferrals();
    deferrals.refresh();
    assertThat(deferrals.store(List.of(new Deferrals.Request(repeat, Duration.ZERO)), 1)).isTrue();

    OldRows.expire(jdbi(), 100, MONTH);

    assertThat(fixture.newProcess().processor().process(List.of(repeat), HandlerSlot.NONE))
        .isInstanceOf(Outcome.Duplicate.class);
  }

  @Test
  void storedValuesNeverChange() {
    applyAndExpire(unsequenced("A", "x"));

    assertThat(
            fixture.query(
                "select concat(id_high, ' ', id_low, ' ', content_hash, ' ', json_hash, ' ',"
                    + " type_hash, ' ', fate_code, ' ', hashed_as_bytes) from inbox_digest"))
        .containsExactly(
            "-484941665022857778 3780002942349692564 529516255 529516255 1250708130 0 7836");
  }

  private Optional<Instant> forgottenBefore() {
    return jdbi()
        .withHandle(handle -> DigestOwner.find(handle, CONSUMER_GROUP))
        .flatMap(DigestOwner::forgottenBefore);
  }

  private void applyAndExpire(RawMessage... messages) {
    Stream.of(messages).forEach(fixture::process);
    expire(8);
    assertThat(fixture.query("select event_id from inbox")).isEmpty();
  }

  private void assertDuplicate(RawMessage repeat) {
    assertThat(fixture.process(repeat)).isInstanceOf(Outcome.Duplicate.class);
  }

  private void expire(int days) {
    OldRows.expire(jdbi(), days);
  }

  private Jdbi jdbi() {
    return fixture.database().jdbi();
  }
}
