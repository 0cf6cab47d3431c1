package dev.lanekeeper.core.store.retention;

import static dev.lanekeeper.testing.Messages.inGroup;
import static dev.lanekeeper.testing.Messages.unsequenced;
import static dev.lanekeeper.testing.ProcessingFixture.CONSUMER_GROUP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.message.QueueGroup;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.Messages;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestDatabase;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.SqlLogger;
import org.jdbi.v3.core.statement.StatementContext;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A repeat arrives while the inbox row of its event is being replaced with a digest. */
@ParameterizedClass
@EachDatabase
class DigestRaceTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final RawMessage EVENT = unsequenced("A", "x");

  private final DatabaseProduct product;
  @AutoClose private final ProcessingFixture fixture;

  DigestRaceTest(DatabaseProduct product) {
    this.product = product;
    fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
  }

  @BeforeEach
  void requireConcurrentTransactions() {
    assumeThat(product).isNotEqualTo(DatabaseProduct.H2);
  }

  /** The repeat's insert begins before the digest is committed, and succeeds afterwards. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void repeatThatWaitsForTheDeletedRowFindsTheDigest(boolean isShared) {
    fixture.process(EVENT);
    CompletableFuture<Outcome> repeat;
    try (Handle purge = fixture.database().jdbi().open().begin()) {
      expire(purge, "x");
      repeat = startUntilBlocked(isShared ? List.of(EVENT, unsequenced("B", "y")) : List.of(EVENT));
      purge.commit();
    }

    assertThat(repeat)
        .succeedsWithin(TIMEOUT)
        .isInstanceOf(isShared ? Outcome.Split.class : Outcome.Duplicate.class);
    assertThat(fixture.effects("A")).containsExactly("x");
  }

  /** The repeat's statement begins when neither the row nor the digest exists. */
  @Test
  void eventMayBeAppliedAndExpireWhileItsRepeatWaitsForItsGroup() {
    fixture.process(unsequenced("A", "first"));
    CompletableFuture<Outcome> repeat;
    try (Handle holder = fixture.database().jdbi().open().begin()) {
      holder.execute("update message_group set held_count = 0");
      repeat = startUntilBlocked(List.of(EVENT));
      fixture.process(inGroup(QueueGroup.UNKNOWN, EVENT));
      fixture.database().jdbi().useTransaction(purge -> expire(purge, "x"));
      holder.rollback();
    }

    assertThat(repeat).succeedsWithin(TIMEOUT).isInstanceOf(Outcome.Duplicate.class);
    assertThat(fixture.effects("A")).containsExactly("first");
  }

  /** A held message takes the general path, which has read before it writes. */
  @Test
  void heldCopyFindsADigestThatAppearsAfterItsLookup() {
    RawMessage held = Messages.sequenced("A", 2);
    fixture.process(held);
    fixture.process(Messages.sequenced("A", 1));
    AtomicBoolean isFirst = new AtomicBoolean(true);
    fixture.setSqlLogger(
        new SqlLogger() {
          @Override
          public void logBeforeExecution(StatementContext context) {
            if (String.valueOf(context.getRawSql()).startsWith("insert into inbox\n")
                && isFirst.getAndSet(false)) {
              CompletableFuture.runAsync(() -> applyInAnotherGroupAndExpire(held)).join();
            }
          }
        });

    assertThat(fixture.drain("A")).singleElement().isInstanceOf(Outcome.Duplicate.class);
    assertThat(fixture.effects("A")).containsExactly("1");
  }

  private void applyInAnotherGroupAndExpire(RawMessage event) {
    fixture.process(inGroup(QueueGroup.UNKNOWN, Messages.with(event, "sequence", "")));
    fixture.database().jdbi().useTransaction(purge -> expire(purge, "2"));
  }

  private static void expire(Handle purge, String id) {
    new InboxExpiry(purge, CONSUMER_GROUP)
        .replace(" where consumer_group = :consumer_group and event_id = :id", Map.of("id", id));
  }

  private CompletableFuture<Outcome> startUntilBlocked(List<RawMessage> messages) {
    CompletableFuture<Outcome> outcome =
        CompletableFuture.supplyAsync(
            () -> fixture.processTogether(messages), Thread.ofPlatform()::start);
    await()
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofMillis(150)) // MariaDB refreshes the list only after a pause.
        .until(() -> !fixture.query(TestDatabase.of(product).blockedSessions()).isEmpty());
    return outcome;
  }
}
