package dev.lanekeeper.engine.internal.runtime;

import static dev.lanekeeper.testing.Messages.unsequenced;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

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
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jdbi.v3.core.Handle;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A framework's rollback waits for a statement that the handler has left running. */
class ProvidedRollbackTest {
  private final int lock = ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE);

  @AutoClose
  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.POSTGRESQL, OnExhausted.PARK, FirstSequence.ONE);

  @Test
  void rollbackEndsAtTheTimeoutWithTheHandlersOwnError() throws Exception {
    PoolTransactions.borrow(fixture, ApplicationPool.Kind.HIKARI, true);
    fixture.handlerDoes((_, handle) -> {
      waitForTheLockInAnotherThread(handle);
      throw new IllegalStateException("no currency");
    });
    FutureTask<Outcome> attempt = new FutureTask<>(() -> fixture.process(unsequenced("A", "1")));
    Thread thread = new Thread(attempt);

    try (Connection other = DriverManager.getConnection(fixture.url());
        Statement statement = other.createStatement()) {
      statement.execute("select pg_advisory_lock(" + lock + ")");
      thread.start();
      awaitRollbackOfTheProvider(thread);

      fixture
          .processing()
          .watchdog()
          .check(new HandlerWatchdog.Limits(Duration.ofDays(1), Duration.ZERO));

      assertThat(attempt.get(20, TimeUnit.SECONDS)).isInstanceOf(Outcome.TryAgain.class);
    }
    assertThat(fixture.causes().get(0)).hasMessage("no currency");
    assertThat(fixture.failures()).containsExactly(FailureClassifier.Kind.FAILED);
    fixture.handlerSucceeds();
    fixture.processWithRetries(unsequenced("A", "1"));
    assertThat(fixture.effects("A")).containsExactly("1");
  }

  /** Turns the database's timeouts off, so that only the handler's can end the wait. */
  private void waitForTheLockInAnotherThread(Handle handle) throws SQLException {
    Connection physical = Wrappers.physical(handle.getConnection());
    physical.setNetworkTimeout(Runnable::run, 0);
    handle.execute("set local lock_timeout = 0; set local statement_timeout = 0");
    Statement statement = physical.createStatement();
    String sql = "select pg_advisory_xact_lock(" + lock + ")";
    new Thread(new FutureTask<>(() -> statement.execute(sql))).start();
    String waiting = "select 1 from pg_locks where not granted and objid = " + lock;
    await().until(() -> !fixture.query(waiting).isEmpty());
  }

  private static void awaitRollbackOfTheProvider(Thread thread) {
    await()
        .untilAsserted(() ->
            assertThat(thread.getStackTrace())
                .extracting(at -> at.getClassName() + "." + at.getMethodName())
                .contains(PoolTransactions.class.getName() + "$JdbcTransaction.rollback"));
  }
}
