package dev.lanekeeper.core.process;

import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.Messages.unsequenced;
import static dev.lanekeeper.testing.ProcessingFixture.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.store.consumer.ConsumerRules;
import dev.lanekeeper.core.store.consumer.Rule;
import dev.lanekeeper.core.store.deferred.DeferredCopy;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.group.MessageGroups;
import dev.lanekeeper.core.store.held.Reason;
import dev.lanekeeper.core.store.inbox.Fate;
import dev.lanekeeper.testing.DeferredRows;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestDelivery;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.statement.SqlLogger;
import org.jdbi.v3.core.statement.StatementContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;

/**
 * The conditions of the fast paths and of the group's lock that the random histories of {@link
 * FastPathAgreementTest} do not reach.
 */
@ParameterizedClass
@EachDatabase
class GroupConditionsTest {
  private final MessageGroups groups = new MessageGroups();
  private final ProcessingFixture fixture;

  GroupConditionsTest(DatabaseProduct product) {
    fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  @Test
  void rowOfAnotherGroupDoesNotMakeAMessageNext() {
    for (String column : List.of("consumer_group", "topic", "name")) {
      fixture.process(sequenced(column, 1));
      fixture.execute(
          "update message_group set %s = 'other' where name = '%1$s'".formatted(column));

      assertThat(fixture.applyTogether(List.of(sequenced(column, 2), sequenced(column, 3))))
          .as(column)
          .isFalse();
      assertThat(fixture.process(sequenced(column, 2)))
          .as(column)
          .isEqualTo(new Outcome.Held(Reason.EARLY));
    }
  }

  @Test
  void deferredMessageOfAnotherGroupDelaysNoMessage() {
    for (String column : List.of("consumer_group", "topic", "message_group")) {
      DeferredRows.add(fixture, sequenced(column, 1));
      fixture.execute(
          "update deferred_message set %s = 'other' where message_group = '%1$s'"
              .formatted(column));

      assertThat(fixture.process(sequenced(column, 1)))
          .as(column)
          .isInstanceOf(Outcome.Applied.class);
    }
  }

  @Test
  void noMessageOvertakesADeferredOne() {
    for (RawMessage message : nextOfEachKind()) {
      DeferredRows.add(fixture, unsequenced(message.messageGroup(), "deferred"));

      assertThat(fixture.process(message))
          .as(message.messageGroup())
          .isEqualTo(new Outcome.BehindDeferred());
    }
    DeferredRows.add(fixture, unsequenced("new", "deferred"));
    assertThat(fixture.process(sequenced("new", 1))).isEqualTo(new Outcome.BehindDeferred());
  }

  @Test
  void noMessageEntersAPausedGroup() {
    List<RawMessage> messages = nextOfEachKind();
    fixture.execute("update message_group set state = 'paused'");

    assertThat(messages).map(fixture::process).containsOnly(new Outcome.Held(Reason.BEHIND));
  }

  /** Only the general path tells the lane that a held message may follow. */
  @Test
  void heldMessagesOfAnOpenGroupAreNotOverlooked() {
    List<RawMessage> messages = nextOfEachKind();
    fixture.execute("update message_group set held_count = 1");

    assertThat(messages)
        .map(fixture::process)
        .containsExactly(
            new Outcome.Applied(true), new Outcome.Applied(true), new Outcome.Held(Reason.BEHIND));
  }

  @Test
  void knownMessageIsADuplicateEvenIfItsNumberIsNext() {
    List<RawMessage> messages = nextOfEachKind();
    messages.forEach(fixture::process);
    fixture.execute(
        "update message_group set last_sequence = last_sequence - 1 where name <> 'plain'");

    assertThat(messages).map(fixture::process).hasOnlyElementsOfType(Outcome.Duplicate.class);
  }

  @Test
  void newEventIsStaleUnlessItsNumberRises() {
    fixture.uses(ConsumerRules.DEFAULT.with(Rule.SEQUENCE_RULE, "rising"));
    fixture.process(sequenced("A", 5));

    assertThat(fixture.process(sequenced("A", 4)))
        .isEqualTo(new Outcome.Skipped(Fate.STALE, false));
  }

  @Test
  void groupThatAnotherWorkerCreatesMeanwhileIsLocked() {
    assumeTrue(
        fixture.database().product() == DatabaseProduct.POSTGRESQL,
        "its missing rows have no lock");
    AtomicBoolean isCreated = new AtomicBoolean();
    fixture.setSqlLogger(
        new SqlLogger() {
          @Override
          public void logBeforeExecution(StatementContext context) {
            if (String.valueOf(context.getRawSql()).startsWith("insert into message_group")
                && !isCreated.getAndSet(true)) {
              CompletableFuture.runAsync(() -> fixture.process(sequenced("A", 1))).join();
            }
          }
        });

    assertThat(fixture.process(sequenced("A", 2))).isInstanceOf(Outcome.Applied.class);
  }

  /** Returns a next message for each statement of the fast path, in a group that has a row. */
  private List<RawMessage> nextOfEachKind() {
    fixture.process(unsequenced("first", "x"));
    fixture.process(sequenced("later", 1));
    fixture.process(unsequenced("plain", "x"));
    return List.of(sequenced("first", 1), sequenced("later", 2), unsequenced("plain", "y"));
  }

  /** It would occupy a handler's thread for as long as the deferred message runs. */
  @Test
  void messageBehindARunningDeferredOneDoesNotWaitForItsLock() {
    assumeFalse(fixture.database().isEmbedded(), "H2 runs one transaction at a time");
    fixture.processing().deferrals().refresh();
    List<Outcome> outcomes = new ArrayList<>();
    fixture.handlerDoes((_, _) -> {
      outcomes.add(CompletableFuture.supplyAsync(() -> fixture.process(sequenced("A", 3))).join());
      return Optional.empty();
    });

    for (int sequence = 1; sequence <= 2; sequence++) { // The first also creates the group's row.
      Deferrals.Request request = TestDelivery.toDefer(sequenced("A", sequence));
      fixture.processing().deferrals().store(List.of(request), Deferrals.UNLIMITED);
      DeferredCopy row = request.envelope().lease().copy().orElseThrow();
      fixture.process(request.envelope().raw(), TestDelivery.of(row));
    }

    assertThat(outcomes)
        .containsExactly(new Outcome.BehindDeferred(), new Outcome.BehindDeferred());
  }

  @Test
  void onlyTheRowsOfTheGivenGroupsAreLocked() {
    assumeFalse(fixture.database().isEmbedded(), "H2 runs one transaction at a time");
    List.of("A", "B", "C").forEach(group -> fixture.process(sequenced(group, 1)));

    assertThat(unlockedDuring(handle -> groups.lock(handle, key("B")))).containsExactly("A", "C");
    assertThat(unlockedDuring(handle -> groups.lockAll(handle, List.of(key("A"), key("C")))))
        .containsExactly("B");
  }

  private List<String> unlockedDuring(Consumer<Handle> lock) {
    String sql = "select name from message_group order by name for update skip locked";
    Jdbi jdbi = fixture.database().jdbi();
    return jdbi.inTransaction(handle -> {
      lock.accept(handle);
      try (Handle other = jdbi.open()) {
        return other.select(sql).mapTo(String.class).list();
      }
    });
  }
}
