package dev.lanekeeper.core.process;

import static dev.lanekeeper.testing.Messages.unsequenced;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.jdbc.Wrappers;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.process.failure.FailureClassifier;
import dev.lanekeeper.core.process.failure.LostConnectionException;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.ProcessingFixture;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The worker's next call waits for something that a handler has left running. */
@ParameterizedClass
@EachDatabase
class BusyConnectionTest {
  private static final HandlerWatchdog.Limits TIMED_OUT =
      new HandlerWatchdog.Limits(Duration.ofDays(1), Duration.ZERO);

  private static final String MYSQL_DRIVER = "jdbc:mysql:";

  /** Rows that keep coming for minutes, so that no socket times out. */
  private static final String SLOW_ROWS =
      """
      select repeat('x', 20000), sleep(0.05)
        from information_schema.collations a, information_schema.collations b
      """;

  private final DatabaseProduct product;
  private final int lock = ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE);
  @AutoClose private final ProcessingFixture fixture;
  @AutoClose private final Connection other;
  private final FutureTask<Outcome> attempt;
  private final Thread thread;

  BusyConnectionTest(DatabaseProduct product) throws SQLException {
    this.product = product;
    fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
    other = DriverManager.getConnection(fixture.url());
    attempt = new FutureTask<>(() -> fixture.process(unsequenced("A", "1")));
    thread = new Thread(attempt);
  }

  @BeforeEach
  void takeLock() throws SQLException {
    assumeThat(product).as("H2 has no socket").isNotEqualTo(DatabaseProduct.H2);
    if (product == DatabaseProduct.POSTGRESQL) {
      try (Statement statement = other.createStatement()) {
        statement.execute("select pg_advisory_lock(" + lock + ")");
      }
    }
  }

  @Test
  void waitingRollbackEndsAtTheTimeoutWithTheHandlersOwnError() throws Exception {
    assumeThat(fixture.url()).doesNotStartWith(MYSQL_DRIVER);
    fixture.handlerDoes((_, handle) -> {
      keepBusy(handle);
      throw new IllegalStateException("no currency");
    });

    String rollback = product == DatabaseProduct.MARIADB ? "undoHandlers" : "rollBack";
    assertThat(failureAtTimeoutIn(rollback)).hasMessage("no currency");
    assertThat(fixture.failures()).containsExactly(FailureClassifier.Kind.FAILED);
  }

  /** A slow database looks the same, so only a repetition may use an attempt. */
  @Test
  void waitingStatementEndsAtTheTimeoutLikeALostConnection() throws Exception {
    assumeThat(fixture.url()).doesNotStartWith(MYSQL_DRIVER);
    fixture.handlerDoes((_, handle) -> {
      keepBusy(handle);
      return Optional.of("a result");
    });

    assertThat(failureAtTimeoutIn("storeResult")).isInstanceOf(LostConnectionException.class);
    assertThat(fixture.failures()).containsExactly(FailureClassifier.Kind.ENVIRONMENT);
  }

  /** That driver does not wait, but refuses every further call, even the rollback. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void resultThatMySqlsDriverStreamsFailsOnlyItsAttempt(boolean returns) throws SQLException {
    assumeThat(fixture.url()).startsWith(MYSQL_DRIVER);
    List<Connection> physical = new CopyOnWriteArrayList<>();
    fixture.handlerDoes((_, handle) -> {
      physical.add(Wrappers.physical(handle.getConnection()));
      Statement statement = handle.getConnection().createStatement();
      statement.setFetchSize(Integer.MIN_VALUE);
      assertThat(statement.executeQuery(SLOW_ROWS).next()).isTrue();
      if (returns) {
        return Optional.empty();
      }
      throw new IllegalStateException("no currency");
    });

    assertThat(fixture.process(unsequenced("A", "1"))).isInstanceOf(Outcome.TryAgain.class);

    assertThat(physical.get(0).isClosed()).isTrue();
    assertThat(fixture.causes().get(0))
        .hasStackTraceContaining(returns ? "is still active" : "no currency");
    fixture.handlerSucceeds();
    assertThat(fixture.process(unsequenced("B", "2"))).isInstanceOf(Outcome.Applied.class);
    fixture.processWithRetries(unsequenced("A", "1"));
    assertThat(fixture.effects("A")).containsExactly("1");
  }

  @Test
  void streamedResultThatEndsIsNoObstacle() {
    fixture.handlerDoes((_, handle) -> {
      stream(handle, "select 1 union all select 2 union all select 3");
      return Optional.empty();
    });

    assertThat(fixture.process(unsequenced("A", "1"))).isInstanceOf(Outcome.Applied.class);
  }

  /** A deferred trigger delays the commit, as a synchronous standby does. */
  @Test
  void slowCommitIsNeitherReportedNorCancelled() throws Exception {
    assumeThat(product).isEqualTo(DatabaseProduct.POSTGRESQL);
    fixture.execute(
        "create function delay() returns trigger language plpgsql set lock_timeout = 0"
            + " as 'begin perform pg_advisory_xact_lock("
            + lock
            + "); return null; end'");
    fixture.execute(
        "create constraint trigger delay after insert on effect_log initially deferred"
            + " for each row execute function delay()");
    thread.start();
    awaitLockWait();

    fixture.processing().watchdog().check(TIMED_OUT);
    assertThat(fixture.processing().watchdog().hanging()).isEmpty();
    other.close();

    assertThat(attempt.get()).isInstanceOf(Outcome.Applied.class);
    assertThat(fixture.attempts()).containsExactly(1);
    assertThat(fixture.effects("A")).containsExactly("1");
  }

  private Throwable failureAtTimeoutIn(String method) throws Exception {
    thread.start();
    await()
        .until(() ->
            Stream.of(thread.getStackTrace()).anyMatch(at -> at.getMethodName().equals(method)));

    fixture.processing().watchdog().check(TIMED_OUT);

    assertThat(attempt.get(1, TimeUnit.MINUTES)).isInstanceOf(Outcome.TryAgain.class);
    other.close();
    assertThat(fixture.processing().watchdog().hanging()).isEmpty();
    fixture.handlerSucceeds();
    fixture.processWithRetries(unsequenced("A", "1"));
    assertThat(fixture.effects("A")).containsExactly("1");
    assertThat(fixture.attempts()).hasSize(1);
    assertThat(fixture.runs()).isEqualTo(2);
    return fixture.causes().get(0);
  }

  /** Leaves a statement running in another thread on PostgreSQL, and a result open elsewhere. */
  private void keepBusy(Handle handle) throws SQLException {
    if (product != DatabaseProduct.POSTGRESQL) {
      stream(handle, SLOW_ROWS);
      return;
    }
    Statement statement = Wrappers.physical(handle.getConnection()).createStatement();
    String sql = "set local lock_timeout = 0; select pg_advisory_xact_lock(" + lock + ")";
    new Thread(new FutureTask<>(() -> statement.execute(sql))).start();
    awaitLockWait();
  }

  private static void stream(Handle handle, String query) throws SQLException {
    Statement statement = handle.getConnection().createStatement();
    statement.setFetchSize(1);
    assertThat(statement.executeQuery(query).next()).isTrue();
  }

  private void awaitLockWait() {
    String waiting = "select 1 from pg_locks where not granted and objid = " + lock;
    await().until(() -> !fixture.query(waiting).isEmpty());
  }
}
