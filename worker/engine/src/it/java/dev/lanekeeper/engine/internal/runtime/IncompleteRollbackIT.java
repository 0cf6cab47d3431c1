package dev.lanekeeper.engine.internal.runtime;

import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.Messages.unsequenced;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.api.BatchHandler;
import dev.lanekeeper.api.EnvironmentException;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.HandlerSlot;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.held.HeldRow;
import dev.lanekeeper.core.store.held.Reason;
import dev.lanekeeper.core.store.inbox.Fate;
import dev.lanekeeper.engine.TransactionProvider;
import dev.lanekeeper.testing.ApplicationPool;
import dev.lanekeeper.testing.PoolTransactions;
import dev.lanekeeper.testing.ProcessingFixture;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jdbi.v3.core.Handle;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A handler credits 10 in a table of MyISAM, which no rollback restores. */
class IncompleteRollbackIT {
  private static final Outcome PARKED = new Outcome.Parked(Fate.HELD, Reason.PARTLY_APPLIED);

  @AutoClose
  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.MARIADB, OnExhausted.SKIP, FirstSequence.ONE);

  @BeforeEach
  void createTable() {
    execute("create table credit (amount int) engine = MyISAM");
    creditsAndThrows(new IllegalStateException("the second half failed"));
  }

  /** Other tests get the same database later. */
  @AfterEach
  void dropTables() {
    execute("drop table if exists credit, account");
  }

  @Test
  void messageIsParkedWithoutARetryUntilItIsRedriven() {
    assertThat(fixture.processWithRetries(sequenced("A", 1))).isEqualTo(PARKED);
    fixture.process(sequenced("A", 1));
    fixture.process(sequenced("A", 2));

    assertThat(total()).isEqualTo(10);
    assertThat(fixture.query("select last_error from held_message where sequence = 1").getFirst())
        .contains("may be partly applied", "InnoDB", "the second half failed");

    assertThat(fixture.redrive("A")).containsExactly(PARKED);
    assertThat(total()).isEqualTo(20);

    fixture.handlerSucceeds();
    fixture.redrive("A");
    assertThat(fixture.effects("A")).containsExactly("1", "2");
    assertThat(groups()).containsExactly("A open 0");
  }

  @ParameterizedTest
  @CsvSource({"HIKARI, false", "HIKARI, true", "DRUID_WITH_WALL, false", "DRUID_WITH_WALL, true"})
  void failureThatUsesNoAttemptIsNotRetriedOnAnApplicationsPool(
      ApplicationPool.Kind kind, boolean isProvided) {
    PoolTransactions.borrow(fixture, kind, isProvided);
    creditsAndThrows(new EnvironmentException("the service is down"));

    assertThat(fixture.processWithRetries(sequenced("A", 1))).isEqualTo(PARKED);
    assertThat(total()).isEqualTo(10);
  }

  @Test
  void commitThatAFrameworkTurnsIntoARollbackIsNotRetried() {
    fixture.borrowFrom(
        ApplicationPool.Kind.HIKARI,
        (database, pool) ->
            ProvidedTransaction.jdbi(
                database,
                callbacks ->
                    new PoolTransactions(pool)
                        .begin(
                            new TransactionProvider.Callbacks() {
                              @Override
                              public void beforeCommit() {
                                throw new IllegalStateException("a before-commit action failed");
                              }

                              @Override
                              public void beforeCompletion() {
                                callbacks.beforeCompletion();
                              }
                            })));
    fixture.handlerDoes((_, handle) -> credit(handle));

    assertThat(fixture.processWithRetries(sequenced("A", 1))).isEqualTo(PARKED);
    assertThat(total()).isEqualTo(10);
  }

  @Test
  void sharedTransactionParksOnlyTheMessagesThatTheHandlerHasSeen() {
    fixture.handlerDoes((message, handle) -> {
      if (message.messageGroup().equals("B")) {
        throw new IllegalStateException("broken");
      }
      return credit(handle);
    });
    List<RawMessage> batch =
        List.of(
            sequenced("A", 1),
            sequenced("A", 2),
            sequenced("B", 1),
            sequenced("B", 2),
            sequenced("C", 1));

    assertThat(fixture.processTogether(batch)).isInstanceOf(Outcome.Split.class);
    batch.forEach(fixture::processWithRetries);

    assertThat(total()).isEqualTo(30);
    assertThat(groups()).containsExactly("A parked 2", "B parked 2", "C open 0");
    assertThat(fixture.query("select why from held_message order by message_group, sequence"))
        .containsExactly("partly applied", "partly applied", "partly applied", "behind");
  }

  @Test
  void searchForTheCulpritOfABatchDoesNotCallTheHandlerAgain() {
    fixture.useBatchHandler(
        new BatchHandler() {
          @Override
          public void handleBatch(List<Message> messages, Handle handle) {
            credit(handle);
            throw new IllegalStateException("broken");
          }
        });

    // The first failure turns the search on.
    for (String group : List.of("A", "B")) {
      assertThat(
              fixture.processTogether(
                  IntStream.rangeClosed(1, 16).mapToObj(i -> sequenced(group, i)).toList()))
          .isEqualTo(PARKED);
    }

    assertThat(total()).isEqualTo(20);
  }

  @Test
  void handlersOwnSavepointDoesNotHideTheChange() {
    fixture.handlerDoes((_, handle) -> {
      handle.savepoint("own");
      credit(handle);
      handle.rollbackToSavepoint("own");
      handle.execute("delete from effect_log");
      throw new IllegalStateException("broken");
    });

    assertThat(fixture.processWithRetries(sequenced("A", 1))).isEqualTo(PARKED);
    assertThat(total()).isEqualTo(10);
  }

  @Test
  void victimOfADeadlockIsNotRetried() {
    execute("create table account (id int primary key, n int)");
    execute("insert into account values (1, 0), (2, 0)");
    try (Handle other = fixture.database().jdbi().open()) {
      other.begin();
      // MariaDB and MySQL spare a transaction with changes that they cannot undo, unless both have
      // some.
      other.execute("insert into credit values (0)");
      IntStream.range(3, 100).forEach(id -> other.execute("insert into account values (?, 0)", id));
      other.execute("update account set n = 1 where id = 2");
      CompletableFuture<Boolean> hasLocked = new CompletableFuture<>();
      CompletableFuture<Void> rival =
          hasLocked.thenRunAsync(() -> {
            other.execute("update account set n = 1 where id = 1");
            other.commit();
          });
      fixture.handlerDoes((_, handle) -> {
        credit(handle);
        handle.execute("update account set n = 2 where id = 1");
        hasLocked.complete(true);
        handle.execute("update account set n = 2 where id = 2");
        return Optional.empty();
      });

      Outcome outcome = fixture.processWithRetries(sequenced("A", 1));

      rival.join();
      assertThat(outcome).isEqualTo(PARKED);
    }
    assertThat(total()).isEqualTo(10);
  }

  @Test
  void replayedDeadLetterIsHeld() {
    fixture.handlerFails();
    fixture.processWithRetries(unsequenced("A", "x"));
    GroupKey key = ProcessingFixture.key("A");
    HeldRow letter =
        fixture
            .database()
            .jdbi()
            .withHandle(handle ->
                handle
                    .select("select * from held_message")
                    .map((row, _) -> HeldRow.read(row))
                    .one());
    creditsAndThrows(new IllegalStateException("broken"));

    assertThatThrownBy(
            () -> fixture.processing().redrives().replay(key, letter, HandlerSlot.NONE, _ -> {}))
        .hasMessageContaining("partly applied");
    assertThat(groups()).containsExactly("A parked 1");

    fixture.handlerSucceeds();
    fixture.redrive("A");
    assertThat(fixture.effects("A")).containsExactly("x");
    assertThat(groups()).containsExactly("A open 0");
  }

  @Test
  void laterFailuresWithReadsTemporaryTablesAndSavepointsAreRetried() {
    fixture.process(sequenced("A", 1));
    fixture.handlerDoes((_, handle) -> {
      handle.select("select count(*) from credit").mapTo(Long.class).one();
      handle.savepoint("own");
      handle.execute("create temporary table if not exists scratch (n int) engine = InnoDB");
      handle.execute("insert into scratch values (1)");
      handle.rollbackToSavepoint("own");
      throw new IllegalStateException("broken");
    });

    assertThat(fixture.processWithRetries(sequenced("B", 1)))
        .isInstanceOf(Outcome.DeadLettered.class);
    assertThat(fixture.runs()).isEqualTo(1 + ProcessingFixture.MAX_ATTEMPTS);
  }

  private void creditsAndThrows(RuntimeException failure) {
    fixture.handlerDoes((_, handle) -> {
      credit(handle);
      throw failure;
    });
  }

  private static Optional<String> credit(Handle handle) {
    handle.execute("insert into credit values (10)");
    return Optional.empty();
  }

  private int total() {
    return Integer.parseInt(fixture.query("select sum(amount) from credit").getFirst());
  }

  private List<String> groups() {
    return fixture.query(
        "select concat_ws(' ', name, state, held_count) from message_group order by name");
  }

  private void execute(String sql) {
    fixture.database().jdbi().useHandle(handle -> handle.execute(sql));
  }
}
