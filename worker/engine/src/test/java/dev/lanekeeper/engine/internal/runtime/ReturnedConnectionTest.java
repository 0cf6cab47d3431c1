package dev.lanekeeper.engine.internal.runtime;

import static dev.lanekeeper.testing.Messages.unsequenced;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.jdbc.Wrappers;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.process.HandlerWatchdog;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.process.failure.FailureClassifier;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.ApplicationPool;
import dev.lanekeeper.testing.PoolTransactions;
import dev.lanekeeper.testing.ProcessingFixture;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Druid still unwraps a connection that is back in the pool, where others may be using it. */
class ReturnedConnectionTest {
  private final List<Connection> used = new ArrayList<>();

  @AutoClose
  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.POSTGRESQL, OnExhausted.PARK, FirstSequence.ONE);

  @Test
  void failedRollbackSparesAConnectionThatTheHandlerHasReturned() throws SQLException {
    fixture.borrowFrom(ApplicationPool.Kind.DRUID);
    fixture.handlerDoes((_, handle) -> {
      try (Connection connection = handle.getConnection()) {
        used.add(Wrappers.physical(connection));
      }
      return Optional.empty();
    });

    assertAttemptFailsAndConnectionStaysOpen();
  }

  @Test
  void timeoutSparesAConnectionThatTheProviderHasReturned() throws SQLException {
    fixture.borrowFrom(
        ApplicationPool.Kind.DRUID,
        (database, pool) ->
            ProvidedTransaction.jdbi(
                database,
                callbacks ->
                    new AfterRollback(new PoolTransactions(pool).begin(callbacks), this::timeOut)));
    fixture.handlerDoes((_, handle) -> {
      used.add(Wrappers.physical(handle.getConnection()));
      throw new IllegalStateException("no currency");
    });

    assertAttemptFailsAndConnectionStaysOpen();
  }

  @Test
  void unwrappingAReturnedConnectionUsesAnAttempt() {
    fixture.borrowFrom(
        ApplicationPool.Kind.HIKARI,
        (database, pool) ->
            ProvidedTransaction.jdbi(
                database,
                callbacks -> {
                  var transaction = new PoolTransactions(pool).begin(callbacks);
                  used.add(transaction.connection());
                  return transaction;
                }));
    fixture.handlerDoes((_, handle) -> {
      used.getLast().close();
      handle.getConnection().unwrap(Connection.class).clearWarnings();
      return Optional.empty();
    });

    assertThat(fixture.process(unsequenced("A", "1"))).isInstanceOf(Outcome.TryAgain.class);
    assertThat(fixture.failures()).containsExactly(FailureClassifier.Kind.FAILED);
  }

  private void assertAttemptFailsAndConnectionStaysOpen() throws SQLException {
    assertThat(fixture.process(unsequenced("A", "1"))).isInstanceOf(Outcome.TryAgain.class);
    assertThat(used.get(0).isClosed()).isFalse();

    fixture.handlerSucceeds();
    fixture.processWithRetries(unsequenced("A", "1"));
    assertThat(fixture.effects("A")).containsExactly("1");
  }

  private void timeOut() {
    fixture
        .processing()
        .watchdog()
        .check(new HandlerWatchdog.Limits(Duration.ofDays(1), Duration.ZERO));
  }
}
