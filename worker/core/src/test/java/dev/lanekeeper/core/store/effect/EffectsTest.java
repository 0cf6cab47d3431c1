package dev.lanekeeper.core.store.effect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.MessageBuilder;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.store.effect.ClaimResult.Status;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.TestDatabases;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;

/** The conformance suite of effects outside the database: the same on every database. */
@ParameterizedClass
@EachDatabase
class EffectsTest {
  private static final Duration LONG = Duration.ofHours(1);
  private static final Optional<String> RESULT = Optional.of("201 Created");

  private final Database database;
  private final Jdbi jdbi;
  private final Effects effects = new Effects();
  private final Message message = message("1");
  private final EffectKey key = EffectKey.of(message);

  EffectsTest(DatabaseProduct product) {
    database = TestDatabases.create(product);
    jdbi = database.jdbi();
  }

  @AfterEach
  void close() {
    database.close();
  }

  @Test
  void completedEffectReturnsItsResultInsteadOfAClaim() {
    assertThat(begin("w1", LONG)).isEqualTo(ClaimResult.claimed(1));
    assertThat(done(1)).isTrue();
    assertThat(begin("w2", LONG)).isEqualTo(ClaimResult.done(RESULT));
    assertThat(done(1)).isFalse();
    assertThat(state()).isEqualTo("done 1 w1");
  }

  @Test
  void effectWithAnActiveClaimCannotBeClaimedAgain() {
    begin("w1", LONG);
    ClaimResult second = begin("w2", LONG);
    assertThat(second.status()).isEqualTo(Status.BUSY);
    assertThat(second.claimLeft().orElseThrow()).isPositive().isLessThanOrEqualTo(LONG);
    assertThat(begin("w1", LONG).status()).isEqualTo(Status.BUSY);
    assertThat(done(1)).isTrue();
  }

  /** A claim with exactly zero time left counts as expired. */
  @Test
  void expiredClaimMakesTheEffectUnknown() {
    begin("w1", Duration.ZERO);
    assertThat(begin("w2", LONG)).isEqualTo(ClaimResult.expired(2));
    assertThat(begin("w3", LONG)).isEqualTo(ClaimResult.unknown(2));
    assertThat(state()).isEqualTo("unknown 2 w1");
  }

  @Test
  void claimIsTakenOverOnlyAfterItExpires() {
    begin("w1", Duration.ofSeconds(2));
    assertThat(begin("w2", LONG).status()).isEqualTo(Status.BUSY);
    await()
        .atMost(Duration.ofSeconds(10))
        .until(() -> begin("w2", LONG).equals(ClaimResult.expired(2)));
  }

  @Test
  void ownerThatLostItsClaimCannotWriteAnything() {
    begin("w1", Duration.ZERO);
    begin("w2", LONG);
    assertThat(done(1)).isFalse();
    assertThat(callAgain(2, "w2")).hasValue(3);
    assertThat(done(1)).isFalse();
    assertThat(failed(1)).isFalse();
    assertThat(markUnknown(1)).isEmpty();
    assertThat(state()).isEqualTo("in_progress 3 w2");
    assertThat(done(3)).isTrue();
  }

  @Test
  void ownerCanCompleteAnExpiredClaimUntilItIsTakenOver() {
    begin("w1", Duration.ZERO);
    assertThat(done(1)).isTrue();
    assertThat(begin("w2", LONG)).isEqualTo(ClaimResult.done(RESULT));
  }

  @Test
  void unknownEffectIsDecidedOnce() {
    begin("w1", Duration.ZERO);
    begin("w2", LONG);
    assertThat(callAgain(1, "w2")).isEmpty();
    assertThat(callAgain(2, "w2")).isPresent();
    assertThat(callAgain(2, "w3")).isEmpty();
    assertThat(happened(2)).isFalse();
  }

  @Test
  void unknownEffectThatIsKnownToHaveHappenedIsDone() {
    begin("w1", LONG);
    assertThat(markUnknown(1)).contains(2L);
    assertThat(done(1)).isFalse();
    assertThat(happened(2)).isTrue();
    assertThat(begin("w2", LONG)).isEqualTo(ClaimResult.done(RESULT));
  }

  @Test
  void effectThatDidNotHappenIsCalledAgainAtOnceUnderANewEpoch() {
    begin("w1", LONG);
    assertThat(failed(1)).isTrue();
    assertThat(begin("w2", LONG)).isEqualTo(ClaimResult.claimed(2));
    assertThat(done(1)).isFalse();
    assertThat(done(2)).isTrue();
  }

  @Test
  void effectIsDoneOnlyIfTheMessageIsSettled() {
    begin("w1", LONG);
    assertThatThrownBy(() ->
            jdbi.useTransaction(handle -> {
              assertThat(effects.markDone(handle, key, 1, RESULT)).isTrue();
              throw new IllegalStateException("the message is not settled");
            }))
        .hasMessage("the message is not settled");
    assertThat(state()).isEqualTo("in_progress 1 w1");
  }

  @Test
  void onlyOneOfTwoConcurrentClaimsSucceeds() throws Exception {
    CyclicBarrier barrier = new CyclicBarrier(2);
    ExecutorService threads = Executors.newFixedThreadPool(2);
    try {
      Future<ClaimResult> first = threads.submit(() -> race(barrier, "w1"));
      Future<ClaimResult> second = threads.submit(() -> race(barrier, "w2"));
      assertThat(List.of(first.get(30, TimeUnit.SECONDS), second.get(30, TimeUnit.SECONDS)))
          .extracting(ClaimResult::status)
          .containsExactlyInAnyOrder(Status.CLAIMED, Status.BUSY);
    } finally {
      threads.shutdownNow();
    }
  }

  private ClaimResult race(CyclicBarrier barrier, String owner) throws Exception {
    barrier.await(10, TimeUnit.SECONDS);
    return begin(owner, LONG);
  }

  @Test
  void idempotencyKeyIsStableAcrossClaims() {
    begin("w1", Duration.ZERO);
    String first = query("select idempotency_key from effect");
    begin("w2", LONG);
    callAgain(2, "w2");
    assertThat(query("select idempotency_key from effect"))
        .isEqualTo(first)
        .isEqualTo(key.idempotencyKey().value())
        .hasSize(64);
  }

  @Test
  void effectsOfDifferentMessagesAreIndependent() {
    begin("w1", LONG);
    assertThat(begin(message("2"), "w1", LONG)).isEqualTo(ClaimResult.claimed(1));
  }

  private static Message message(String id) {
    return new MessageBuilder("A", new DedupKey("/test/A", id), "test.v1").build();
  }

  private ClaimResult begin(String owner, Duration claim) {
    return begin(message, owner, claim);
  }

  private ClaimResult begin(Message of, String owner, Duration claim) {
    return jdbi.inTransaction(handle -> effects.tryClaim(handle, of, owner, claim));
  }

  private OptionalLong callAgain(long epoch, String owner) {
    return jdbi.inTransaction(handle -> effects.callAgain(handle, key, epoch, owner, LONG));
  }

  private boolean done(long epoch) {
    return jdbi.inTransaction(handle -> effects.markDone(handle, key, epoch, RESULT));
  }

  private boolean happened(long epoch) {
    return jdbi.inTransaction(handle -> effects.resolveAsDone(handle, key, epoch, RESULT));
  }

  private boolean failed(long epoch) {
    return jdbi.inTransaction(handle -> effects.markFailed(handle, key, epoch));
  }

  private Optional<Long> markUnknown(long epoch) {
    return jdbi.inTransaction(handle -> effects.markUnknown(handle, key, epoch));
  }

  private String state() {
    return query("select state || ' ' || epoch || ' ' || owner from effect");
  }

  private String query(String sql) {
    return TestDatabases.query(jdbi, sql).get(0);
  }
}
