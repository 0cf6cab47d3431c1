package dev.lanekeeper.engine.internal.runtime;

import static dev.lanekeeper.testing.Messages.unsequenced;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.ApplicationPool;
import dev.lanekeeper.testing.PoolTransactions;
import dev.lanekeeper.testing.ProcessingFixture;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.HandleConsumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Exactly one of {@code afterCommit} and {@code afterRollback} runs for each attempt. */
@ParameterizedClass
@EnumSource
class TransactionHooksTest {
  enum Connections {
    OWN,
    BORROWED,
    PROVIDED
  }

  private final List<String> hooks = new CopyOnWriteArrayList<>();

  @AutoClose
  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.POSTGRESQL, OnExhausted.PARK, FirstSequence.ONE);

  TransactionHooksTest(Connections connections) {
    if (connections != Connections.OWN) {
      PoolTransactions.borrow(
          fixture, ApplicationPool.Kind.HIKARI, connections == Connections.PROVIDED);
    }
  }

  @Test
  void failedHandlerRollsBack() {
    assertFirstAttemptRollsBack(_ -> {
      throw new IllegalStateException("no currency");
    });
  }

  @Test
  void connectionLostInTheHandlerRollsBack() {
    assertFirstAttemptRollsBack(TransactionHooksTest::loseConnection);
  }

  @Test
  void connectionLostAfterTheHandlerRollsBack() {
    assertFirstAttemptRollsBack(handle -> {
      int session = handle.select("select pg_backend_pid()").mapTo(int.class).one();
      fixture.query("select pg_terminate_backend(" + session + ", 10000)");
    });
  }

  @Test
  void connectionLostAtTheCommitRollsBack() {
    fixture.execute(
        """
        create table fatal (id int);
        create function end_session() returns trigger language plpgsql
          as 'begin perform pg_terminate_backend(pg_backend_pid()), pg_sleep(10); return null; end';
        create constraint trigger at_commit after insert on fatal initially deferred
          for each row execute function end_session()
        """);

    assertFirstAttemptRollsBack(handle -> handle.execute("insert into fatal values (1)"));
  }

  @Test
  void lostConnectionRollsBackEachMessageOfASharedTransaction() {
    handlerDoes(handle -> {
      if (fixture.runs() == 2) {
        loseConnection(handle);
      }
    });

    fixture.processTogether(List.of(unsequenced("A", "1"), unsequenced("B", "2")));

    assertThat(hooks).containsExactly("rollback", "rollback");
  }

  private void assertFirstAttemptRollsBack(HandleConsumer<RuntimeException> failure) {
    handlerDoes(failure);
    fixture.process(unsequenced("A", "1"));
    assertThat(hooks).containsExactly("rollback");
    assertThat(fixture.effects("A")).isEmpty();

    handlerDoes(_ -> {});
    fixture.processWithRetries(unsequenced("A", "1"));
    assertThat(hooks).containsExactly("rollback", "commit");
    assertThat(fixture.effects("A")).containsExactly("1");
  }

  private void handlerDoes(HandleConsumer<RuntimeException> step) {
    fixture.handlerDoes((_, handle) -> {
      handle.afterCommit(() -> hooks.add("commit")).afterRollback(() -> hooks.add("rollback"));
      step.useHandle(handle);
      return Optional.empty();
    });
  }

  private static void loseConnection(Handle handle) {
    handle.execute("select pg_terminate_backend(pg_backend_pid())");
  }
}
