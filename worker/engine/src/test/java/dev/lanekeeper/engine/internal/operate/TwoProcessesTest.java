package dev.lanekeeper.engine.internal.operate;

import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.ProcessingFixture.key;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.message.Decoder;
import dev.lanekeeper.core.message.KeyRules;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.Deferrals;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.store.IncomingMessage;
import dev.lanekeeper.core.store.deferred.DeferredCopy;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.group.MessageGroups;
import dev.lanekeeper.core.store.inbox.Attempts;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestDatabases;
import dev.lanekeeper.testing.TestDelivery;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jdbi.v3.core.statement.SqlLogger;
import org.jdbi.v3.core.statement.StatementContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;

/**
 * A second process acts after the first has recorded an attempt, but before it calls the handler.
 * The first process may stall at that point for any length of time.
 */
@ParameterizedClass
@EachDatabase
class TwoProcessesTest {
  private final DatabaseProduct product;
  private final ProcessingFixture first;
  private final ProcessingFixture second;

  TwoProcessesTest(DatabaseProduct product) {
    this.product = product;
    first = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
    second = new ProcessingFixture(product, TestDatabases.settings(first.url()));
  }

  @AfterEach
  void close() {
    second.close();
    first.close();
  }

  @Test
  void reusedPositionIsNotMistakenForTheAppliedMessage() {
    hold(sequenced("A", 2));
    first.process(sequenced("A", 1));
    betweenRecordAndRun(() -> {
      second.backdateAttempts();
      assertThat(second.drain("A")).hasSize(1);
      hold(sequenced("A", 4));
      second.process(sequenced("A", 3));
      second.handlerFails();
      assertThat(second.drainNext(key("A"), TestDelivery.repeated()))
          .isInstanceOf(Outcome.TryAgain.class);
      second.handlerSucceeds();
    });

    assertThat(first.drainNext(key("A"), TestDelivery.repeated()))
        .isInstanceOf(Outcome.Unprocessed.class);

    assertThat(second.drain("A")).hasSize(1);
    assertThat(first.effects("A")).containsExactly("1", "2", "3", "4");
    assertThat(first.query("select count(*) from held_message")).containsExactly("0");
  }

  @Test
  void headReplacedDuringARedriveIsAppliedWithItsNewBody() {
    List<String> applied = new ArrayList<>();
    first.handlerFails();
    first.processWithRetries(sequenced("A", 1));
    first.handlerDoes((message, _) -> {
      applied.add(new String(message.body(), UTF_8));
      return Optional.empty();
    });
    betweenRecordAndRun(() ->
        new GroupOperations(second.database().jdbi())
            .execute(
                key("A"),
                new ReplaceHeadAction(
                    ExpectedHead.ANY, new Payload("{\"corrected\":true}".getBytes(UTF_8))),
                new Operator("test", "mended")));

    first.redrive("A");
    first.redrive("A");

    assertThat(applied).containsExactly("{\"corrected\":true}");
  }

  @Test
  void concurrentDrainsOfOneGroupCostNoExtraAttempts() {
    hold(sequenced("A", 2));
    first.process(sequenced("A", 1));
    List<Outcome> meanwhile = new ArrayList<>();
    betweenRecordAndRun(() -> {
      for (int i = 0; i < 2 * ProcessingFixture.MAX_ATTEMPTS; i++) {
        meanwhile.add(second.drainNext(key("A"), TestDelivery.repeated()));
      }
    });

    assertThat(first.drain("A")).hasOnlyElementsOfType(Outcome.Applied.class);

    assertThat(meanwhile).hasOnlyElementsOfType(Outcome.TryAgain.class);
    assertThat(first.query("select attempts from inbox where event_id = '2'")).containsExactly("1");
  }

  @Test
  void redeliveryOfARunningMessageCostsNoAttempt() {
    List<Outcome> meanwhile = new ArrayList<>();
    betweenRecordAndRun(() -> {
      for (int i = 0; i < 2 * ProcessingFixture.MAX_ATTEMPTS; i++) {
        meanwhile.add(second.process(sequenced("A", 1), TestDelivery.repeated()));
      }
    });

    assertThat(first.process(sequenced("A", 1), TestDelivery.repeated()))
        .isInstanceOf(Outcome.Applied.class);

    assertThat(meanwhile).hasOnlyElementsOfType(Outcome.TryAgain.class);
    assertThat(first.query("select attempts from inbox")).containsExactly("1");
  }

  @Test
  void lockedGroupDoesNotBlockTheGapTimeoutOfOthers() {
    for (String group : List.of("A", "B", "C")) {
      assertThat(second.process(sequenced(group, 2))).isInstanceOf(Outcome.Held.class);
    }
    second.backdateGroups();
    try (ProcessingFixture third =
        new ProcessingFixture(
            product, TestDatabases.settings(first.url(), Duration.ofSeconds(1)))) {
      second
          .database()
          .jdbi()
          .useTransaction(handle -> {
            new MessageGroups().lock(handle, key("B"));
            third.processing().gapTimeout().parkOverdue();
          });
    }

    assertThat(first.query("select name from message_group where state = 'parked' order by name"))
        .containsExactly("A", "C");
  }

  @Test
  void staleAttemptIsTreatedAsACrash() {
    betweenRecordAndRun(() -> {
      second.backdateAttempts();
      assertThat(second.process(sequenced("A", 1), TestDelivery.repeated()))
          .isInstanceOf(Outcome.Applied.class);
    });

    assertThat(first.process(sequenced("A", 1), TestDelivery.repeated()))
        .isInstanceOf(Outcome.Duplicate.class);

    assertThat(first.query("select attempts from inbox")).containsExactly("1");
    assertThat(first.query("select error from group_history"))
        .anyMatch(error -> error.contains("did not end"));
    assertThat(first.query("select count(*) from attempt")).containsExactly("0");
  }

  @Test
  void recordedAttemptIsDeletedIfAFirstDeliveryWins() {
    betweenRecordAndRun(() -> second.process(sequenced("A", 1)));

    assertThat(first.process(sequenced("A", 1), TestDelivery.repeated()))
        .isInstanceOf(Outcome.Duplicate.class);

    assertThat(first.query("select event_id from attempt")).isEmpty();
  }

  @Test
  void recordedAttemptIsDeletedIfTheWorkerThatDeferredTheMessageWins() {
    RawMessage raw = sequenced("A", 1);
    Deferrals deferrals = second.processing().deferrals();
    Deferrals.Request request = TestDelivery.toDefer(raw);
    deferrals.refresh();
    assertThat(deferrals.store(List.of(request), Deferrals.UNLIMITED)).isTrue();
    DeferredCopy row = request.envelope().lease().copy().orElseThrow();
    betweenRecordAndRun(() -> second.process(raw, TestDelivery.of(row)));

    assertThat(first.process(raw, TestDelivery.takenOver(row)))
        .isInstanceOf(Outcome.Unprocessed.class);

    assertThat(first.effects("A")).containsExactly("1");
    assertThat(first.query("select event_id from attempt")).isEmpty();
  }

  @Test
  void failureAfterAnotherProcessAppliedTheMessageLeavesNoAttemptRow() {
    RawMessage raw = sequenced("A", 1);
    second.process(raw);
    IncomingMessage message =
        IncomingMessage.of(
            new Decoder(ProcessingFixture.CONSUMER_GROUP, KeyRules.DEFAULT).decode(raw),
            () -> Duration.ZERO);
    first
        .database()
        .jdbi()
        .useTransaction(handle -> new Attempts(message).fail(handle, 1, "cut off", "w"));

    assertThat(first.query("select count(*) from attempt")).containsExactly("0");
  }

  @Test
  void recordedButUnusedAttemptIsReused() {
    TestDelivery given = TestDelivery.repeated();
    first.setSqlLogger(new OutageAfterRecord());
    assertThat(first.process(sequenced("A", 1), given)).isInstanceOf(Outcome.TryAgain.class);
    first.setSqlLogger(SqlLogger.NOP_SQL_LOGGER);
    assertThat(first.query("select count(started_by) from attempt")).containsExactly("1");

    assertThat(first.process(sequenced("A", 1), TestDelivery.repeated()))
        .isInstanceOf(Outcome.Applied.class);
    assertThat(first.query("select attempts from inbox")).containsExactly("1");
  }

  private void hold(RawMessage early) {
    assertThat(second.process(early)).isInstanceOf(Outcome.Held.class);
  }

  private void betweenRecordAndRun(Runnable action) {
    first.setSqlLogger(new ActionAfterRecord(action));
  }

  private static boolean recordsAttempt(StatementContext context) {
    String sql = String.valueOf(context.getRawSql()); // Null for a batch of statements.
    return sql.contains("set attempts = :started")
        || (sql.contains("insert into attempt") && sql.contains(":started_by"));
  }

  /** Runs an action once, before the first statement after the attempt is recorded. */
  private static final class ActionAfterRecord implements SqlLogger {
    private final Runnable action;
    private final AtomicBoolean recorded = new AtomicBoolean();
    private final AtomicBoolean done = new AtomicBoolean();

    private ActionAfterRecord(Runnable action) {
      this.action = action;
    }

    @Override
    public void logBeforeExecution(StatementContext context) {
      if (recorded.get() && done.compareAndSet(false, true)) {
        action.run();
      }
    }

    @Override
    public void logAfterExecution(StatementContext context) {
      if (recordsAttempt(context)) {
        recorded.set(true);
      }
    }
  }

  /** Simulates a database outage that starts once the attempt is recorded. */
  private static final class OutageAfterRecord implements SqlLogger {
    private final AtomicInteger after = new AtomicInteger();

    @Override
    public void logBeforeExecution(StatementContext context) {
      if (after.get() > 0) {
        throw new IllegalStateException(new SQLException("away", "08006"));
      }
    }

    @Override
    public void logAfterExecution(StatementContext context) {
      if (recordsAttempt(context)) {
        after.incrementAndGet();
      }
    }
  }
}
