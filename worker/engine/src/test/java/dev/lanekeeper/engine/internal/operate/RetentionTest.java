package dev.lanekeeper.engine.internal.operate;

import static dev.lanekeeper.testing.Messages.last;
import static dev.lanekeeper.testing.Messages.redelivered;
import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.Messages.unsequenced;
import static dev.lanekeeper.testing.ProcessingFixture.CONSUMER_GROUP;
import static dev.lanekeeper.testing.ProcessingFixture.key;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.retention.OldRows;
import dev.lanekeeper.core.store.retention.Purge;
import dev.lanekeeper.core.store.retention.PurgeResult;
import dev.lanekeeper.core.store.retention.Retention;
import dev.lanekeeper.testing.DeferredRows;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.Messages;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.RecordedStream;
import dev.lanekeeper.testing.TestParts;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.statement.SqlStatements;
import org.jdbi.v3.core.statement.TemplateEngine;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;

/** Tests which rows the retention purge deletes and which it keeps, on every database. */
@ParameterizedClass
@EachDatabase
class RetentionTest {
  private static final Retention RETENTION =
      new Retention(Duration.ofDays(7), Duration.ofDays(90), Optional.empty(), Optional.empty());
  private static final Operator OPERATOR = new Operator("ada", "because of a test");

  private final ProcessingFixture fixture;
  private final Purge purge;

  RetentionTest(DatabaseProduct product) {
    fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
    purge =
        new Purge(
            fixture.database().jdbi(),
            CONSUMER_GROUP,
            "this",
            RETENTION,
            TestParts.SERIAL,
            System::nanoTime);
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  @Test
  void onlyAppliedRowsOlderThanTheRetentionArePurged() {
    fixture.process(sequenced("A", 1));
    fixture.process(sequenced("A", 2));
    daysPass(4);
    fixture.process(sequenced("A", 3));
    daysPass(4);

    assertThat(purge.next()).isEqualTo(new PurgeResult(2, 0, 0, true));
    assertThat(purge.next()).isEqualTo(PurgeResult.EMPTY);
    assertThat(fixture.query("select event_id from inbox")).containsExactly("3");
  }

  @Test
  void staleAndIgnoredRowsExpireLikeAppliedOnes() {
    fixture.uses(RecordedStream.rules("--sequence-rule rising --ignore-types unwanted"));
    fixture.process(Messages.with(sequenced("A", 5), "CE_type", "unwanted"));
    fixture.process(sequenced("A", 3));
    assertThat(purge.next()).isEqualTo(PurgeResult.EMPTY);
    daysPass(8);

    assertThat(purge.next()).isEqualTo(new PurgeResult(2, 0, 0, true));
  }

  /** The process's clock may jump, so the purge ignores it. Only the database's is shifted here. */
  @Test
  void ageIsMeasuredByTheDatabasesClockAlone() {
    fixture.process(sequenced("A", 1));
    fixture.process(last("B", 1));
    daysPass(8);

    assertThat(purgeAt("- interval '8' day").next()).isEqualTo(PurgeResult.EMPTY);
    assertThat(purgeAt("- interval '2' day").next()).isEqualTo(PurgeResult.EMPTY);
    Purge ahead = purgeAt("+ interval '91' day");
    assertThat(ahead.next()).isEqualTo(new PurgeResult(2, 1, 0, true));
    assertThat(groups()).isEqualTo("A open 1");
  }

  /** A purge whose database is ahead of this process's clock, or behind it. */
  private Purge purgeAt(String shift) {
    TemplateEngine usual =
        fixture.database().jdbi().getConfig(SqlStatements.class).getTemplateEngine();
    Jdbi shifted =
        Jdbi.create(fixture.database().dataSource())
            .setTemplateEngine((sql, context) ->
                usual.render(
                    sql.replace("current_timestamp", "current_timestamp " + shift), context));
    return new Purge(
        shifted, CONSUMER_GROUP, "this", RETENTION, TestParts.SERIAL, System::nanoTime);
  }

  @Test
  void highWaterMarkDetectsDuplicatesAfterTheirRowsArePurged() {
    fixture.process(sequenced("A", 1));
    fixture.process(sequenced("A", 2));
    fixture.process(sequenced("B", 1));
    fixture.process(last("B", 2));
    daysPass(8);
    purgeAll();
    assertThat(fixture.query("select event_id from inbox")).isEmpty();
    int runs = fixture.runs();

    assertThat(fixture.processWithRetries(redelivered(sequenced("A", 1), 2)))
        .isInstanceOf(Outcome.Duplicate.class);
    assertThat(fixture.process(sequenced("A", 2))).isInstanceOf(Outcome.Duplicate.class);
    assertThat(fixture.process(sequenced("B", 1))).isInstanceOf(Outcome.Duplicate.class);
    assertThat(fixture.processWithRetries(redelivered(last("B", 2), 2)))
        .isInstanceOf(Outcome.Duplicate.class);

    assertThat(fixture.runs()).isEqualTo(runs);
    assertThat(fixture.query("select event_id from held_message")).isEmpty();
    assertThat(fixture.process(sequenced("A", 3))).isInstanceOf(Outcome.Applied.class);
    assertThat(groups()).isEqualTo("A open 3, B ended 2");
  }

  @Test
  void unsettledHeldAndDeadMessagesAreKept() {
    fixture.handlerFails();
    fixture.processWithRetries(sequenced("A", 1));
    fixture.process(sequenced("A", 2));
    fixture.process(sequenced("C", 1));
    fixture.handlerDoes((_, _) -> {
      throw new RejectedMessageException("never");
    });
    fixture.processWithRetries(sequenced("B", 1));
    new GroupOperations(fixture.database().jdbi())
        .execute(key("B"), new SkipHeadAction(ExpectedHead.ANY), OPERATOR);
    daysPass(400);

    assertThat(purge.next()).isEqualTo(PurgeResult.EMPTY);
    assertThat(fixture.query("select message_group || status || why from held_message order by 1"))
        .containsExactly("Aheldattempts", "Aheldbehind", "Bdeadrejected");
    assertThat(fixture.query("select message_group || fate from inbox"))
        .containsExactly("Bdead-lettered");
    assertThat(fixture.query("select source || started from attempt")).containsExactly("/test/C1");
    assertThat(fixture.query("select author from operator_action")).containsExactly("ada");
  }

  @Test
  void discardedDeadLetterIsPurgedWithItsInboxRowAfterTheRetention() {
    fixture.handlerFails();
    fixture.processWithRetries(sequenced("A", 1));
    fixture.processWithRetries(last("B", 1));
    new GroupOperations(fixture.database().jdbi())
        .execute(key("A"), new SkipHeadAction(ExpectedHead.ANY), OPERATOR);
    new GroupOperations(fixture.database().jdbi())
        .execute(key("B"), new SkipHeadAction(ExpectedHead.ANY), OPERATOR);
    DeadLetters letters = new DeadLetters(fixture.database().jdbi());
    daysPass(400);
    DeadLetters.DeadLetter letter = letters.find(CONSUMER_GROUP, "test", "B/1").orElseThrow();
    new GroupOperations(fixture.database().jdbi())
        .execute(letter.key(), new DiscardAction(letter), OPERATOR);
    assertThat(purge.next()).isEqualTo(PurgeResult.EMPTY);
    assertThat(letters.find(CONSUMER_GROUP, "test", "B/1")).isPresent();

    fixture
        .database()
        .jdbi()
        .useHandle(handle ->
            handle.execute("update operator_action set done_at = timestamp '2020-01-01 00:00:00'"));
    purgeAll();
    assertThat(fixture.query("select message_group from held_message")).containsExactly("A");
    assertThat(fixture.query("select message_group from inbox")).containsExactly("A");
    assertThat(fixture.process(sequenced("A", 1))).isInstanceOf(Outcome.Duplicate.class);
  }

  @Test
  void discardedEventIsRemembered() {
    fixture.handlerFails();
    fixture.processWithRetries(unsequenced("A", "x"));
    fixture.handlerSucceeds();
    GroupOperations operations = new GroupOperations(fixture.database().jdbi());
    operations.execute(key("A"), new SkipHeadAction(ExpectedHead.ANY), OPERATOR);
    DeadLetters.DeadLetter letter =
        new DeadLetters(fixture.database().jdbi())
            .find(CONSUMER_GROUP, "test", "A/1")
            .orElseThrow();
    operations.execute(key("A"), new DiscardAction(letter), OPERATOR);
    daysPass(8);
    purgeAll();

    assertThat(fixture.query("select event_id from inbox")).isEmpty();
    assertThat(fixture.process(unsequenced("A", "x"))).isInstanceOf(Outcome.Duplicate.class);
  }

  @Test
  void skippedConflictDoesNotHideThatItsIdWasApplied() {
    fixture.process(unsequenced("A", "x"));
    daysPass(8);
    purgeAll();
    fixture.process(unsequenced("A", "x", "{}"));

    new GroupOperations(fixture.database().jdbi())
        .execute(key("A"), new SkipHeadAction(ExpectedHead.ANY), OPERATOR);

    assertThat(fixture.query("select fate from inbox")).isEmpty();
    assertThat(fixture.process(unsequenced("A", "x"))).isInstanceOf(Outcome.Duplicate.class);
  }

  @Test
  void bothSidesOfAConflictStay() {
    fixture.process(sequenced("A", 1));
    fixture.process(sequenced("A", 2));
    fixture.process(sequenced("A", 1, "{\"other\":1}"));
    fixture.process(unsequenced("B", "x"));
    daysPass(400);
    purgeAll();

    assertThat(fixture.query("select why from held_message")).containsExactly("conflict");
    assertThat(fixture.query("select event_id from inbox where body is not null"))
        .containsExactly("1");
  }

  @Test
  void messageOfASkippedGapIsStillDistinguishedFromADuplicate() {
    fixture.process(sequenced("A", 2));
    fixture.backdateGroups();
    fixture.processing().gapTimeout().parkOverdue();
    new GroupOperations(fixture.database().jdbi())
        .execute(key("A"), new SkipHeadAction(ExpectedHead.ANY), OPERATOR);
    fixture.drain("A");
    daysPass(400);
    purgeAll();

    assertThat(fixture.process(sequenced("A", 2))).isInstanceOf(Outcome.Duplicate.class);
    assertThat(fixture.process(sequenced("A", 1))).isInstanceOf(Outcome.DeadLettered.class);
    assertThat(fixture.query("select why from held_message")).containsExactly("gap");
  }

  @Test
  void onlyEndedGroupsArePurgedAfterTheirRetention() {
    fixture.process(sequenced("open", 1));
    fixture.process(sequenced("waiting", 2));
    new GroupOperations(fixture.database().jdbi())
        .execute(key("open2"), StateAction.PAUSE, OPERATOR);
    fixture.handlerFails();
    fixture.processWithRetries(sequenced("parked", 1));
    fixture.handlerSucceeds();
    fixture.process(last("ended", 1));
    daysPass(89);
    purgeAll();
    assertThat(fixture.query("select name from message_group")).contains("ended");

    daysPass(2);
    purgeAll();
    assertThat(groups())
        .isEqualTo("open open 1, open2 paused 0, parked parked 0, waiting waiting 0");
  }

  @Test
  void groupRetentionStartsWhenTheGroupEnds() {
    fixture.process(sequenced("A", 1));
    fixture.process(unsequenced("B", "x"));
    daysPass(400);
    fixture.process(last("A", 2));
    purgeAll();
    daysPass(10);
    purgeAll();

    assertThat(groups()).isEqualTo("A ended 2, B open 0");
  }

  @Test
  void endedGroupWithADeadLetterStays() {
    fixture.process(last("A", 1));
    fixture.process(sequenced("A", 2));
    daysPass(400);
    purgeAll();

    assertThat(groups()).isEqualTo("A ended 1");
    assertThat(fixture.query("select why from held_message")).containsExactly("ended");
  }

  @Test
  void idleTimeStartsAtTheUpgradeAndAtEachMessage() {
    List.of("idle", "single", "batch", "retried", "deferred")
        .forEach(group -> fixture.process(unsequenced(group, "1")));
    fixture.process(sequenced("numbered", 1));
    DeferredRows.add(fixture, unsequenced("deferred", "2"));
    daysPass(400);
    purgeAll();
    daysPass(80);
    purgeAll();
    assertThat(groups()).contains("idle");

    fixture.process(unsequenced("single", "2"));
    fixture.applyTogether(List.of(unsequenced("batch", "2"), unsequenced("batch", "3")));
    fixture.processWithRetries(redelivered(unsequenced("retried", "2"), 2));
    fixture.process(unsequenced("new", "1"));
    daysPass(11);
    purgeAll();
    assertThat(fixture.query("select name from message_group")).hasSize(6).doesNotContain("idle");

    daysPass(80);
    purgeAll();
    assertThat(groups()).isEqualTo("deferred open 0, numbered open 1");
    assertThat(fixture.process(unsequenced("idle", "2"))).isInstanceOf(Outcome.Applied.class);
  }

  @Test
  void oldDeferredMessageKeepsOnlyTheRowsThatItNeeds() {
    fixture.process(sequenced("numbered", 1));
    daysPass(8);
    RawMessage moved = unsequenced("earlier-group", "moved");
    List.of(
            sequenced("numbered", 2),
            sequenced("other", 1),
            unsequenced("A", "repeated"),
            unsequenced("A", "unrelated"),
            moved)
        .forEach(fixture::process);
    DeferredRows.add(
        fixture,
        sequenced("numbered", 3),
        unsequenced("A", "repeated"),
        Messages.with(
            unsequenced("A", "moved"),
            "CE_source",
            requireNonNull(moved.properties().get("CE_source"))));
    daysPass(30);

    assertThat(purge.measureLag()).isGreaterThan(Duration.ofDays(30));
    purgeAll();

    assertThat(fixture.query("select message_group || ' ' || event_id from inbox"))
        .containsExactlyInAnyOrder("numbered 2", "A repeated", "earlier-group moved");
    assertThat(purge.measureLag()).isZero();
  }

  @Test
  void groupWithASequenceIsForgottenOnlyWithItsOwnRetention() {
    Retention optedIn =
        new Retention(
            RETENTION.inbox(),
            RETENTION.groups(),
            Optional.of(Duration.ofDays(200)),
            Optional.empty());
    Purge forgetting =
        new Purge(
            fixture.database().jdbi(),
            CONSUMER_GROUP,
            "this",
            optedIn,
            TestParts.SERIAL,
            System::nanoTime);
    fixture.process(sequenced("A", 1));
    fixture.process(sequenced("B", 1));
    forgetting.next();
    daysPass(100);
    fixture.process(sequenced("B", 2));
    daysPass(101);

    forgetting.next();

    assertThat(groups()).isEqualTo("B open 2");
    assertThat(fixture.process(sequenced("A", 2))).isInstanceOf(Outcome.Held.class);
    assertThat(fixture.process(sequenced("A", 1))).isInstanceOf(Outcome.Duplicate.class);
  }

  @Test
  void automaticRedrivesExpireButThoseOfOperatorsStay() {
    for (Operator author : List.of(OPERATOR, new Operator("worker", "--redrive-after"))) {
      fixture
          .database()
          .jdbi()
          .useHandle(
              handle -> new OperatorActions().record(handle, key("A"), Action.REDRIVE, author, 1));
    }
    daysPass(91);

    purgeAll();

    assertThat(fixture.query("select author from operator_action")).containsExactly("ada");
  }

  private void purgeAll() {
    while (purge.next().moreMayFollow()) {
      // The loop condition purges one chunk.
    }
  }

  private String groups() {
    return String.join(
        ", ",
        fixture.query(
            "select name || ' ' || state || ' ' || last_sequence from message_group order by name"));
  }

  private void daysPass(int days) {
    fixture.database().jdbi().useHandle(handle -> OldRows.daysPass(handle, days));
  }
}
