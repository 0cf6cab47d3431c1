package dev.lanekeeper.core.process;

import static dev.lanekeeper.testing.Messages.unsequenced;
import static dev.lanekeeper.testing.ProcessingFixture.key;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.store.deferred.DeferredCopy;
import dev.lanekeeper.core.store.deferred.DeferredMessages;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.DeferredRows;
import dev.lanekeeper.testing.Messages;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestDelivery;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jdbi.v3.core.statement.SqlLogger;
import org.jdbi.v3.core.statement.StatementContext;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When a message counts as stored, and when its row is read back or deleted. */
class DeferralsTest {
  private static final int MAX_PER_GROUP = 2;
  private static final RawMessage MESSAGE = unsequenced("A", "1");

  @AutoClose
  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.POSTGRESQL, OnExhausted.PARK, FirstSequence.ONE);

  private final Deferrals deferrals = fixture.processing().deferrals();
  private final Deferrals otherWorker = fixture.newProcess().deferrals();

  /** The first two are outages. */
  @ParameterizedTest
  @ValueSource(strings = {"disk_full", "read_only_sql_transaction", "check_violation"})
  void messageWhoseCommitFailsMayNotBeAcknowledged(String error) {
    fixture.execute(
        "create function fail() returns trigger language plpgsql as 'begin raise "
            + error
            + "; end'");
    fixture.execute(
        "create constraint trigger fail after insert on deferred_message initially deferred"
            + " for each row execute function fail()");
    Deferrals.Request request = TestDelivery.toDefer(MESSAGE);

    assertThat(deferrals.store(List.of(request), MAX_PER_GROUP)).isFalse();

    assertThat(storedIds()).isEmpty();
    assertThat(request.envelope().lease().copy()).as("a position ahead of real rows").isEmpty();
  }

  @Test
  void rowThatWouldOvertakeAStoredOneIsNotStored() {
    store(unsequenced("A", "1"));
    fixture.execute("update deferred_message set position = position + 100");

    assertThat(tryStore(unsequenced("A", "2"))).isFalse();

    assertThat(storedIds()).containsExactly("1");
  }

  @Test
  void deferredMessageDoesNotOvertakeAnEarlierOne() {
    RawMessage later = unsequenced("A", "2");
    DeferredCopy first = store(MESSAGE);
    DeferredCopy second = store(later);

    assertThat(fixture.process(later, TestDelivery.of(second)))
        .isEqualTo(new Outcome.BehindDeferred());
    assertThat(fixture.process(later, TestDelivery.takenOver(second)))
        .isEqualTo(new Outcome.BehindDeferred());

    fixture.process(MESSAGE, TestDelivery.of(first));
    fixture.process(later, TestDelivery.of(second));
    assertThat(fixture.effects("A")).containsExactly("1", "2");
  }

  @Test
  void fullGroupRefusesTheWholeShipment() {
    store(unsequenced("A", "1"));
    store(unsequenced("A", "2"));

    assertThat(
            deferrals.storeUnclaimed(
                List.of(unsequenced("B", "3"), unsequenced("A", "4")), MAX_PER_GROUP))
        .isFalse();

    assertThat(storedIds()).containsExactly("1", "2");
  }

  @Test
  void allGroupsTogetherMayHaveOneGigabyte() {
    store(unsequenced("A", "1"));
    fixture.execute("update deferred_message set body_size = " + ((1 << 30) - 1));
    deferrals.refresh();
    store(unsequenced("B", "2").withBody(new byte[1]));

    assertThat(tryStore(unsequenced("C", "3"))).isFalse();

    assertThat(storedIds()).containsExactly("1", "2");
    assertThat(deferrals.storeUnclaimed(List.of(MESSAGE), Deferrals.UNLIMITED)).isTrue();
  }

  /** A worker that took itself for idle would end, or stop looking for stored messages. */
  @Test
  void backlogIsEmptyOnlyWithoutStoredMessages() {
    assertThat(deferrals.isEmpty()).isTrue();

    store(MESSAGE);
    otherWorker.refresh();

    assertThat(deferrals.isEmpty()).isFalse();
    assertThat(otherWorker.isEmpty()).isFalse();
    assertThat(otherWorker.backlog().messages()).isOne();
  }

  /** A failover can lose the commit that a lane remembers. */
  @Test
  void rowIsLoadedAgainIfTheDatabaseLacksItsResult() {
    DeferredCopy copy = store(MESSAGE);

    assertThat(load(Set.of(copy))).containsExactly(copy);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void finishedRowIsDeletedOnlyIfItsOwnContentHasAResult(boolean isHeld) {
    RawMessage first = Messages.sequenced("A", isHeld ? 2 : 1);
    fixture.process(first);
    DeferredCopy same = store(first);
    DeferredCopy other = store(first.withBody("{}".getBytes(UTF_8)));

    assertThat(load(Set.of(same, other))).containsExactly(other);

    assertThat(storedIds()).hasSize(1);
  }

  /** It has been acknowledged, so it must still be reported as a duplicate. */
  @Test
  void repeatedMessageThatTheLaneHasNotFinishedIsLoaded() {
    fixture.process(MESSAGE);
    DeferredCopy repeated = store(MESSAGE);

    assertThat(load(Set.of())).containsExactly(repeated);
  }

  @Test
  void groupIsTakenOverOnlyAfterItsClaimHasExpired() {
    store(MESSAGE);
    expireClaims();
    deferrals.renew(List.of(key("A")));
    assertThat(otherWorker.load(key("A"), Set.of())).isEmpty();

    expireClaims();

    assertThat(otherWorker.load(key("A"), Set.of()).orElseThrow()).hasSize(1);
  }

  @Test
  void releasedGroupIsTakenOverAtOnce() {
    store(MESSAGE);

    deferrals.releaseAll();

    assertThat(otherWorker.load(key("A"), Set.of()).orElseThrow()).hasSize(1);
  }

  @Test
  void groupWithMessagesKeepsItsClaim() {
    store(MESSAGE);

    assertThat(deferrals.releaseEmpty(List.of(key("A"), key("B")))).containsExactly(key("B"));

    assertThat(otherWorker.load(key("A"), Set.of())).isEmpty();
  }

  @Test
  void groupWithoutMessagesHasCaughtUp() {
    assertThat(load(Set.of())).isEmpty();

    assertThat(fixture.query("select owner from deferred_claim")).isEmpty();
  }

  /** The other worker has seen this worker's claim, and leaves the message to it. */
  @Test
  void messageThatIsStoredWhileItsClaimIsReleasedIsLoaded() {
    AtomicBoolean isStored = new AtomicBoolean();
    fixture.setSqlLogger(
        new SqlLogger() {
          @Override
          public void logBeforeExecution(StatementContext context) {
            if (String.valueOf(context.getRawSql()).startsWith("delete from deferred_claim")
                && !isStored.getAndSet(true)) {
              CompletableFuture.runAsync(() -> DeferredRows.add(fixture, MESSAGE)).join();
            }
          }
        });

    assertThat(load(Set.of())).hasSize(1);
  }

  @Test
  void timeOfARetryIsStoredWithItsMessage() {
    Deferrals.Request request = TestDelivery.toDefer(MESSAGE);
    deferrals.store(List.of(request), MAX_PER_GROUP);

    deferrals.postpone(
        new Outcome.TryAgain(Duration.ofHours(1), new IllegalStateException(), request.envelope()));

    assertThat(deferrals.load(key("A"), Set.of()).orElseThrow().get(0).message().retryIn())
        .isGreaterThan(Duration.ofMinutes(50));
  }

  private DeferredCopy store(RawMessage message) {
    Deferrals.Request request = TestDelivery.toDefer(message);
    assertThat(deferrals.store(List.of(request), MAX_PER_GROUP)).isTrue();
    return request.envelope().lease().copy().orElseThrow();
  }

  private boolean tryStore(RawMessage message) {
    return deferrals.store(List.of(TestDelivery.toDefer(message)), MAX_PER_GROUP);
  }

  private List<DeferredCopy> load(Set<DeferredCopy> finished) {
    return deferrals.load(key("A"), finished).orElseThrow().stream()
        .map(DeferredMessages.Row::copy)
        .toList();
  }

  private List<String> storedIds() {
    return fixture.query("select event_id from deferred_message order by position");
  }

  private void expireClaims() {
    fixture.execute("update deferred_claim set renewed_at = timestamp '2020-01-01 00:00:00'");
  }
}
