package dev.lanekeeper.core.store.retention;

import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.ProcessingFixture.CONSUMER_GROUP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.Deferrals;
import dev.lanekeeper.core.process.Envelope;
import dev.lanekeeper.core.process.HandlerSlot;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.store.Claims;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.Messages;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestDatabase;
import dev.lanekeeper.testing.TestDelivery;
import dev.lanekeeper.testing.TestParts;
import dev.lanekeeper.testing.UsualDatabases;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;

/** Old rows are deleted in small chunks, by one process at a time. */
@ParameterizedClass
@UsualDatabases
class PurgeChunksTest {
  private static final Retention RETENTION =
      new Retention(Duration.ofDays(7), Duration.ofDays(90), Optional.empty(), Optional.empty());

  private final ProcessingFixture fixture;
  private final Purge purge;
  private long now;

  PurgeChunksTest(DatabaseProduct product) {
    fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
    purge = purgeAs("this");
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  @Test
  void chunksAreSmallAndEachIsCommitted() {
    String numbers =
        TestDatabase.of(fixture.database().product()).numbersTo(2 * ExpiredRows.CHUNK_SIZE + 1);
    fixture.database().jdbi().useHandle(handle -> OldRows.insert(handle, numbers));
    daysPass(8);

    assertThat(purge.next().inboxRows()).isEqualTo(ExpiredRows.CHUNK_SIZE);
    assertThat(fixture.query("select count(*) from inbox"))
        .containsExactly(String.valueOf(ExpiredRows.CHUNK_SIZE + 1));
    assertThat(purge.next().inboxRows()).isEqualTo(ExpiredRows.CHUNK_SIZE);
    assertThat(purge.next().inboxRows()).isEqualTo(1);
  }

  @Test
  void largePassIsFollowedByTheNextWithoutAPause() {
    String numbers =
        TestDatabase.of(fixture.database().product()).numbersTo(ExpiredRows.CHUNK_SIZE + 1);
    fixture.database().jdbi().useHandle(handle -> OldRows.insert(handle, numbers));

    finishPass();
    assertThat(purge.interval()).isEqualTo(Purge.CHUNK_INTERVAL);
    finishPass();
    assertThat(purge.interval()).isEqualTo(Duration.ofMinutes(1));
  }

  @Test
  void rowsThatExpireDuringAPassWaitForTheNextOne() {
    Purge impatient =
        new Purge(
            fixture.database().jdbi(),
            CONSUMER_GROUP,
            "this",
            new Retention(Duration.ZERO, Duration.ZERO, Optional.empty(), Optional.empty()),
            TestParts.SERIAL,
            System::nanoTime);
    fixture.process(sequenced("A", 1));
    assertThat(impatient.next().inboxRows()).isEqualTo(1);

    fixture.process(sequenced("A", 2));

    assertThat(impatient.next()).isEqualTo(PurgeResult.EMPTY);
    assertThat(impatient.next().inboxRows()).isEqualTo(1);
  }

  @Test
  void rowsOfSeveralSourcesAreDeletedTogether() {
    fixture.process(sequenced("A", 1));
    fixture.process(sequenced("B", 1));
    fixture
        .database()
        .jdbi()
        .useHandle(handle -> handle.execute("update inbox set source = message_group"));
    daysPass(8);

    assertThat(purge.next().inboxRows()).isEqualTo(2);
    assertThat(fixture.query("select event_id from inbox")).isEmpty();
  }

  @Test
  void purgeIsSkippedWhileAnotherProcessHoldsTheLock() {
    fixture.process(sequenced("A", 1));
    daysPass(8);
    Claims other = new Claims(CONSUMER_GROUP, "other");
    fixture
        .database()
        .jdbi()
        .useTransaction(handle -> other.tryTake(handle, Claims.Kind.PURGE, List.of()));
    daysPass(1);
    fixture
        .database()
        .jdbi()
        .useTransaction((Handle handle) -> {
          assertThat(other.tryTake(handle, Claims.Kind.PURGE, List.of())).isTrue();
          // The purge uses another connection, like a second process, and does not wait.
          assertThat(purge.next()).isEqualTo(PurgeResult.EMPTY);
        });
    // The other process also keeps the lock between its chunks.
    assertThat(purge.next()).isEqualTo(PurgeResult.EMPTY);
    assertThat(fixture.query("select event_id from inbox")).containsExactly("1");

    // The other process's lock expires.
    daysPass(1);
    assertThat(purge.next().inboxRows()).isEqualTo(1);
    assertThat(purgeAs("other").next()).isEqualTo(PurgeResult.EMPTY);
    assertThat(fixture.query("select holder from purge_turn")).containsExactly("this");
  }

  @Test
  void inboxIsPurgedWhileExpiredGroupsAreLeft() {
    insertOld(100);
    Purge small =
        purge(
            new Chunks(2, 0, Runnable::run),
            new Retention(Duration.ZERO, Duration.ZERO, Optional.empty(), Optional.empty()));
    fixture.database().jdbi().useHandle(handle -> handle.execute("delete from inbox"));
    assertThat(small.next()).isEqualTo(new PurgeResult(0, 2, true));

    fixture.process(sequenced("A", 1));

    assertThat(small.next()).isEqualTo(new PurgeResult(1, 2, true));
  }

  @Test
  void purgeUsesHandlersOnlyWhileItIsBehindAndDoesNotWaitForThem() {
    insertOld(100);
    List<Runnable> neverStarted = new ArrayList<>();
    Purge sharing = purge(new Chunks(10, 3, neverStarted::add), RETENTION);
    assertThat(sharing.next().inboxRows()).isEqualTo(10);

    assertThat(sharing.measureLag()).isGreaterThan(Duration.ofDays(1));

    assertThat(sharing.next().inboxRows()).isEqualTo(40);
    assertThat(neverStarted).hasSize(3);
  }

  /** A crash leaves the deferred copy of an applied message, and no worker runs for a week. */
  @Test
  void inboxRowStaysWhileItsRepeatIsDeferred() {
    insertOld(3);
    RawMessage message = Messages.unsequenced("A", "x");
    fixture.process(message);
    Deferrals deferrals = fixture.newProcess().deferrals();
    deferrals.refresh();
    Envelope repeat = TestDelivery.first().envelope(message);
    assertThat(deferrals.store(List.of(new Deferrals.Request(repeat, Duration.ZERO)), 1)).isTrue();
    daysPass(8);

    finishPass();

    assertThat(fixture.query("select event_id from inbox")).containsExactly("x");
    assertThat(purge.measureLag()).isZero();
    assertThat(fixture.newProcess().processor().process(List.of(repeat), HandlerSlot.NONE))
        .isInstanceOf(Outcome.Duplicate.class);
    assertThat(purge.next().inboxRows()).isEqualTo(1);
  }

  @Test
  void longPassUsesHandlersBeforeAnyLagIsMeasured() {
    insertOld(10);
    Purge sharing = purge(new Chunks(1, 3, Runnable::run), RETENTION);

    assertThat(sharing.next().inboxRows()).isEqualTo(1);
    now += Duration.ofSeconds(9).toNanos();
    assertThat(sharing.next().inboxRows()).isEqualTo(1);
    now += Duration.ofSeconds(1).toNanos();
    assertThat(sharing.next().inboxRows()).isEqualTo(4);
  }

  @Test
  void searchForIdleGroupsContinuesAfterARestartAndThenPauses() {
    List.of("A", "B").forEach(group -> fixture.process(sequenced(group, 1)));
    fixture.process(Messages.unsequenced("C", "x"));
    finishPass();
    daysPass(91);
    Chunks small = new Chunks(2, 0, Runnable::run);

    assertThat(purge(small, RETENTION).next().groups()).isZero();
    daysPass(1);
    assertThat(purge(small, RETENTION).next().groups()).isEqualTo(1);
    assertThat(purge(small, RETENTION).next()).isEqualTo(PurgeResult.EMPTY);
  }

  private Purge purge(Chunks chunks, Retention retention) {
    return new Purge(
        fixture.database().jdbi(), CONSUMER_GROUP, "this", retention, chunks, () -> now);
  }

  private void insertOld(int rows) {
    String numbers = TestDatabase.of(fixture.database().product()).numbersTo(rows);
    fixture.database().jdbi().useHandle(handle -> OldRows.insert(handle, numbers));
  }

  private void finishPass() {
    while (purge.next().moreMayFollow()) {
      assertThat(purge.interval()).isEqualTo(Purge.CHUNK_INTERVAL);
    }
  }

  private Purge purgeAs(String holder) {
    return new Purge(
        fixture.database().jdbi(),
        CONSUMER_GROUP,
        holder,
        RETENTION,
        TestParts.SERIAL,
        System::nanoTime);
  }

  private void daysPass(int days) {
    fixture.database().jdbi().useHandle(handle -> OldRows.daysPass(handle, days));
  }
}
