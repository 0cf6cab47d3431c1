package dev.lanekeeper.core.process;

import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.Messages.unsequenced;
import static dev.lanekeeper.testing.Messages.with;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.lanekeeper.api.BatchHandler;
import dev.lanekeeper.api.EffectHandler;
import dev.lanekeeper.api.IdempotencyKey;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.config.OnUnknownEffect;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.failure.HandlerTimeoutException;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.group.MessageGroups;
import dev.lanekeeper.testing.DeferredRows;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.Messages;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestDelivery;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;

/** Messages of several groups in one transaction (ops/adr/0010). */
@ParameterizedClass
@EachDatabase
class SharedTransactionTest {
  private final ProcessingFixture fixture;

  SharedTransactionTest(DatabaseProduct product) {
    fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
    fixture.setMessagesPerTransaction(8);
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  @Test
  void messagesAreAppliedInOneTransactionAndEachIsReported() {
    assertThat(apply(sequenced("C", 1), sequenced("A", 1), sequenced("B", 1))).isTrue();

    assertThat(fixture.query("select event_id from effect_log")).hasSize(3);
    assertThat(fixture.query("select message_group from inbox where fate = 'applied'"))
        .containsExactlyInAnyOrder("A", "B", "C");
    if (fixture.database().product() != DatabaseProduct.MARIADB) { // MariaDB stores statement time.
      assertThat(fixture.query("select distinct settled_at from inbox"))
          .as("the time of the transaction")
          .hasSize(1);
    }
    assertThat(fixture.attempts()).containsExactly(1, 1, 1);
    assertThat(fixture.shared()).containsExactly(true);
    assertThat(fixture.process(sequenced("B", 2))).isEqualTo(new Outcome.Applied(false));
  }

  @Test
  void groupsAreProcessedInSortedOrder() {
    apply(sequenced("C", 1), sequenced("A", 1), sequenced("B", 1));
    assertThat(fixture.query("select message_group from effect_log order by number"))
        .containsExactly("A", "B", "C");
  }

  /** A query that scanned the table would wait for the locked row. */
  @Test
  void batchWithMostGroupsDoesNotWaitForAnotherGroup() {
    assumeTrue(fixture.database().product() != DatabaseProduct.H2, "one transaction at a time");
    assertThat(fixture.applyTogether(ofGroups(100, 1))).isTrue();

    fixture
        .database()
        .jdbi()
        .useTransaction(other -> {
          new MessageGroups().lock(other, ProcessingFixture.key("99"));
          assertThat(CompletableFuture.supplyAsync(() -> fixture.applyTogether(ofGroups(99, 2))))
              .succeedsWithin(Duration.ofSeconds(30))
              .isEqualTo(true);
        });
  }

  private static List<RawMessage> ofGroups(int groups, int sequence) {
    return IntStream.range(0, groups).mapToObj(group -> sequenced("" + group, sequence)).toList();
  }

  @Test
  void messagesOfOneGroupKeepTheirOrder() {
    assertThat(
            apply(
                sequenced("B", 1),
                sequenced("A", 1),
                sequenced("B", 2),
                sequenced("B", 3),
                unsequenced("C", "x"),
                unsequenced("C", "y")))
        .isTrue();
    assertThat(fixture.effects("A")).containsExactly("1");
    assertThat(fixture.effects("B")).containsExactly("1", "2", "3");
    assertThat(fixture.effects("C")).containsExactly("x", "y");
    assertThat(fixture.process(sequenced("B", 4))).isEqualTo(new Outcome.Applied(false));
  }

  @Test
  void gapWithinAGroupRollsBackAllMessages() {
    assertThat(apply(sequenced("A", 1), sequenced("B", 1), sequenced("A", 3))).isFalse();
    assertNothingCommitted();
  }

  @Test
  void handlerFailureRollsBackAllMessagesAndCostsNoAttempt() {
    fixture.handlerDoes(failing("B"));
    assertThat(apply(sequenced("A", 1), sequenced("B", 1), sequenced("C", 1))).isFalse();

    assertNothingCommitted();
    assertThat(fixture.failures()).isEmpty();
    assertThat(fixture.process(sequenced("A", 1))).isEqualTo(new Outcome.Applied(false));
    assertThat(fixture.processWithRetries(sequenced("B", 1))).isInstanceOf(Outcome.Parked.class);
    assertThat(fixture.failures()).hasSize(ProcessingFixture.MAX_ATTEMPTS);
  }

  @Test
  void earlyConflictingOrUndecodableMessageRollsBackAllMessages() {
    assertThat(apply(sequenced("A", 1), sequenced("B", 2))).isFalse();
    assertThat(apply(sequenced("A", 1), with(sequenced("B", 1), "CE_source", ""))).isFalse();
    assertNothingCommitted();

    fixture.process(sequenced("B", 1));
    assertThat(apply(sequenced("A", 1), sequenced("B", 1, "{}"))).isFalse();
    assertThat(fixture.effects("A")).isEmpty();
    assertThat(fixture.effects("B")).containsExactly("1");
  }

  /**
   * The first batch finds the duplicates when it inserts, and the second one looks for them first.
   */
  @Test
  void duplicatesCommitWithTheirBatchAndReachNoHandler() {
    fixture.process(unsequenced("A", "old"));
    fixture.process(sequenced("B", 1));

    for (int round = 2; round <= 3; round++) {
      RawMessage fresh = unsequenced("A", "new-" + round);
      fixture.processTogether(
          List.of(
              fresh,
              unsequenced("A", "old"),
              Messages.sentTo("a/0", round, fresh),
              sequenced("B", 1),
              sequenced("B", round)));
    }
    fixture.processTogether(List.of(sequenced("B", 2), sequenced("B", 3)));

    assertThat(fixture.shared()).containsExactly(true, true, true);
    assertThat(fixture.effects("A")).containsExactly("old", "new-2", "new-3");
    assertThat(fixture.effects("B")).containsExactly("1", "2", "3");
    assertThat(fixture.query("select queue_offset from settled_offset"))
        .containsExactlyInAnyOrder("2", "3");
    assertThat(fixture.query("select sum(times) from group_history")).containsExactly("8");
    assertThat(fixture.resent()).hasSize(6);
  }

  /** Except on PostgreSQL, the duplicate stops the second of three statements. */
  @Test
  void batchOfDeferredDuplicatesLeavesNoRow() {
    apply(sequenced("A", 1), sequenced("B", 1));
    List<Envelope> copies = DeferredRows.defer(fixture, sequenced("A", 1), sequenced("B", 1));

    assertThat(fixture.processing().processor().process(copies, HandlerSlot.NONE))
        .isInstanceOf(Outcome.WithDuplicates.class);

    assertThat(fixture.query("select event_id from deferred_message")).isEmpty();
  }

  @Test
  void duplicateInTheMiddleOfALargeBatchCommitsWithIt() {
    List<String> ids = IntStream.range(0, 130).mapToObj(id -> "" + id).toList();
    fixture.process(unsequenced("A", "70"));

    fixture.processTogether(ids.stream().map(id -> unsequenced("A", id)).toList());

    assertThat(fixture.shared()).containsExactly(true);
    assertThat(fixture.effects("A"))
        .containsExactlyElementsOf(
            Stream.concat(Stream.of("70"), ids.stream()).distinct().toList());
    assertThat(fixture.query("select event_id from inbox"))
        .containsExactlyInAnyOrderElementsOf(ids);
  }

  @Test
  void duplicateGetsTheResultOfItsOriginalInTheSameBatch() {
    fixture.handlerDoes((_, _) -> Optional.of("booked"));

    assertThat(fixture.processTogether(List.of(sequenced("A", 1), sequenced("A", 1))))
        .isInstanceOfSatisfying(
            Outcome.WithDuplicates.class,
            outcome ->
                assertThat(outcome.duplicates().values())
                    .containsExactly(new Outcome.Duplicate(Optional.of("booked"))));
  }

  @Test
  void failedAfterCommitActionLeavesTheMessagesApplied() {
    fixture.handlerDoes((_, handle) -> {
      handle.afterCommit(() -> {
        throw new IllegalStateException("the action failed");
      });
      return Optional.empty();
    });
    assertThat(apply(sequenced("A", 1), sequenced("B", 1))).isTrue();

    fixture.handlerSucceeds();

    assertThat(fixture.process(sequenced("A", 1))).isInstanceOf(Outcome.Duplicate.class);
    assertThat(fixture.process(sequenced("B", 1))).isInstanceOf(Outcome.Duplicate.class);
    assertThat(fixture.effects("A")).containsExactly("1");
    assertThat(fixture.effects("B")).containsExactly("1");
  }

  @Test
  void errorInHasEffectFailsOnlyThatMessage() {
    fixture.useEffectHandler(
        new EffectHandler() {
          @Override
          public boolean hasEffect(Message message) {
            if (message.messageGroup().equals("B")) {
              throw new NoClassDefFoundError("what the plugin forgot");
            }
            return false;
          }

          @Override
          public Optional<String> call(Message message, IdempotencyKey key) {
            throw new AssertionError("nobody has an effect");
          }

          @Override
          public Optional<String> handle(Message message, Handle handle) {
            return Optional.empty();
          }
        },
        OnUnknownEffect.AUTO);
    assertThat(apply(sequenced("A", 1), sequenced("B", 1))).isFalse();

    assertNothingCommitted();
    assertThat(fixture.process(sequenced("A", 1))).isEqualTo(new Outcome.Applied(false));
    assertThat(fixture.processWithRetries(sequenced("B", 1))).isInstanceOf(Outcome.Parked.class);
  }

  @Test
  void effectThatDependsOnTheOriginalKeepsItsMessageOutOfTheBatch() {
    fixture.useEffectHandler(
        new EffectHandler() {
          @Override
          public boolean hasEffect(Message message) {
            return message.original().filter(it -> it.keys().equals("key-B")).isPresent();
          }

          @Override
          public Optional<String> call(Message message, IdempotencyKey key) {
            return Optional.empty();
          }

          @Override
          public Optional<String> handle(Message message, Handle handle) {
            return Optional.empty();
          }
        },
        OnUnknownEffect.AUTO);

    assertThat(excluded(sequenced("A", 1), sequenced("B", 1), sequenced("C", 1)))
        .containsExactly("B");
    assertNothingCommitted();
  }

  @Test
  void rollbackByOneHandlerLosesNoOtherMessage() {
    fixture.handlerDoes((message, handle) -> {
      if (message.messageGroup().equals("B")) {
        handle.rollback();
      }
      return Optional.empty();
    });
    assertThat(apply(sequenced("A", 1), sequenced("B", 1), sequenced("C", 1))).isFalse();

    assertThat(fixture.query("select event_id from inbox")).isEmpty();
    assertThat(fixture.process(sequenced("A", 1))).isEqualTo(new Outcome.Applied(false));
    assertThat(fixture.process(sequenced("C", 1))).isEqualTo(new Outcome.Applied(false));
    assertThat(fixture.effects("A")).containsExactly("1");
    assertThat(fixture.effects("C")).containsExactly("1");
  }

  @Test
  void onlyTheOffendingMessageIsExcludedFromSharing() {
    assertThat(excluded(sequenced("A", 1), sequenced("B", 2), sequenced("C", 1)))
        .containsExactly("B");
    assertThat(fixture.runs()).isZero();

    fixture.process(unsequenced("D", "known"));
    assertThat(excluded(sequenced("A", 1), unsequenced("D", "known", "{}"), sequenced("C", 1)))
        .containsExactly("D");

    fixture.handlerDoes(failing("C"));
    assertThat(excluded(sequenced("A", 1), sequenced("B", 1), sequenced("C", 1)))
        .containsExactly("C");
  }

  @Test
  void allMessagesBehindAGapAreExcludedAtOnce() {
    assertThat(excluded(sequenced("A", 1), sequenced("B", 2), sequenced("B", 3)))
        .containsExactly("B", "B");
  }

  @Test
  void batchThatHasTimedOutIsNotHalved() {
    fixture.useBatchHandler((_, _) -> {
      throw new HandlerTimeoutException("too slow", new StackTraceElement[0]);
    });

    assertThat(excluded(sequenced("A", 1), sequenced("B", 1), sequenced("C", 1)))
        .containsExactly("A", "B", "C");
  }

  @Test
  void conflictingCopyWithinTheSameTransactionIsExcluded() {
    assertThat(excluded(unsequenced("A", "x"), unsequenced("B", "y"), unsequenced("B", "y", "{}")))
        .containsExactly("B");
    assertNothingCommitted();
  }

  @Test
  void batchHandlerGetsNoMessageWithoutALease() {
    fixture.useBatchHandler((_, _) -> {});
    List<Envelope> batch =
        List.of(
            TestDelivery.first().envelope(sequenced("A", 1)),
            TestDelivery.withLease(() -> false).envelope(sequenced("B", 1)));

    assertThat(fixture.processing().processor().process(batch, HandlerSlot.NONE))
        .isInstanceOf(Outcome.Split.class);
    assertNothingCommitted();
  }

  @Test
  void batchHandlerGetsNoMisroutedMessage() {
    fixture.useBatchHandler(
        new BatchHandler() {
          @Override
          public void handleBatch(List<Message> messages, Handle handle) {}

          @Override
          public Optional<String> messageGroupOf(Message message) {
            return Optional.of("A");
          }
        });

    assertThat(excluded(sequenced("A", 1), sequenced("B", 1))).containsExactly("B");
    assertNothingCommitted();
  }

  /** Returns the groups of the messages that get their own transactions after a failure. */
  private List<String> excluded(RawMessage... messages) {
    return ((Outcome.Split) fixture.processTogether(List.of(messages)))
        .next().stream().filter(it -> it.maxBatch() == 1).map(it -> it.key().name()).toList();
  }

  private static MessageHandler failing(String group) {
    return (message, _) -> {
      if (message.messageGroup().equals(group)) {
        throw new IllegalStateException("always");
      }
      return Optional.empty();
    };
  }

  private boolean apply(RawMessage... messages) {
    return fixture.applyTogether(List.of(messages));
  }

  private void assertNothingCommitted() {
    assertThat(fixture.query("select event_id from effect_log")).isEmpty();
    assertThat(fixture.query("select event_id from inbox")).isEmpty();
    assertThat(fixture.query("select name from message_group")).isEmpty();
    assertThat(fixture.query("select event_id from attempt")).isEmpty();
  }
}
