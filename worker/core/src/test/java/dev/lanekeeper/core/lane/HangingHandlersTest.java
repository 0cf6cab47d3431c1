package dev.lanekeeper.core.lane;

import static dev.lanekeeper.testing.Messages.unsequenced;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.api.Message;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.process.HandlerWatchdog;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestDatabases;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jdbi.v3.core.Handle;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;

/** Handlers that do not return, and ignore their interrupt. */
@ParameterizedClass
@EachDatabase
class HangingHandlersTest {

  private static final Duration NEVER = Duration.ofDays(1);
  private static final HandlerWatchdog.Limits TIMED_OUT =
      new HandlerWatchdog.Limits(NEVER, Duration.ZERO);

  private final Semaphore release = new Semaphore(0);
  private final LinkedBlockingQueue<Connection> hanging = new LinkedBlockingQueue<>();
  private final ProcessingFixture fixture;
  private final LaneWorker worker;
  private final HandlerWatchdog watchdog;

  HangingHandlersTest(DatabaseProduct product, @TempDir Path folder) {
    // An in-memory database would disappear with the aborted connection.
    fixture =
        product == DatabaseProduct.H2
            ? new ProcessingFixture(product, TestDatabases.newUrl(product, folder))
            : new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
    fixture.handlerDoes(this::hangOnFirstAttempt);
    worker = new LaneWorker(fixture, 1);
    watchdog = worker.processing.watchdog();
  }

  private Optional<String> hangOnFirstAttempt(Message message, Handle handle) throws SQLException {
    if (message.attempt() == 1) {
      Connection physical = handle.getConnection().unwrap(Connection.class);
      hanging.add(physical);
      release.acquireUninterruptibly();
      physical.commit();
    }
    return Optional.empty();
  }

  @AfterEach
  void close() {
    release.release(100);
    worker.close();
    fixture.close();
  }

  @Test
  void attemptFailsAtTheTimeoutAndCannotCommitLater() throws Exception {
    assumeThatThePoolEvictsAbortedConnections();
    hang("A");

    watchdog.check(TIMED_OUT);

    worker.awaitIdle();
    assertThat(fixture.attempts()).containsExactly(2);
    assertThat(fixture.causes().get(0))
        .hasMessageContaining("--handler-timeout")
        .hasStackTraceContaining("hangOnFirstAttempt");
    assertThat(watchdog.hanging()).hasSize(1);
    release.release();
    await().until(() -> watchdog.hanging().isEmpty());
    assertThat(fixture.effects("A")).containsExactly("1");
  }

  /** A retry would find the inbox row, and take the half-applied message for a duplicate. */
  @Test
  void handlerThatCommitsAndThenHangsParksItsGroup() throws Exception {
    assumeThatThePoolEvictsAbortedConnections();
    hang("A").commit();

    watchdog.check(TIMED_OUT);

    worker.awaitIdle();
    assertThat(fixture.query("select last_error from held_message"))
        .singleElement()
        .asString()
        .contains("may be partly applied");
  }

  @Test
  void attemptFailsWhenItsTransactionHasEnded() throws Exception {
    assumeThat(fixture.database().isEmbedded()).as("H2 has no idle timeout").isFalse();
    HandlerWatchdog.Limits probing = new HandlerWatchdog.Limits(Duration.ZERO, NEVER);
    Connection connection = hang("A");
    watchdog.check(probing);
    assertThat(watchdog.hanging()).hasSize(1);
    assertThat(connection.isClosed()).isFalse();

    connection.close();
    watchdog.check(probing);

    worker.awaitIdle();
    assertThat(fixture.causes().get(0)).hasMessageContaining("the database ended the transaction");
    assertThat(fixture.effects("A")).containsExactly("1");
  }

  @Test
  void lostThreadsAreReplacedUntilTheProcessNeedsARestart() throws Exception {
    assumeThatThePoolEvictsAbortedConnections();
    for (int lost = 0; lost < 16; lost++) {
      assertThat(watchdog.hasLostTooManyThreads()).isFalse();
      hang("group-" + lost);
      watchdog.check(TIMED_OUT);
      worker.awaitIdle();
    }

    assertThat(watchdog.hasLostTooManyThreads()).isTrue();
    assertThat(fixture.attempts()).hasSize(16).containsOnly(2);
  }

  /**
   * An application's HikariCP does not know H2's error for a closed connection. It tests a
   * connection only after 500 ms without use, and this fixture retries sooner.
   */
  private void assumeThatThePoolEvictsAbortedConnections() {
    boolean isHikari = System.getProperty("application.pool", "").startsWith("HIKARI");
    assumeThat(isHikari && fixture.database().isEmbedded()).isFalse();
  }

  private Connection hang(String group) throws InterruptedException {
    worker.submit(unsequenced(group, "1"));
    return requireNonNull(hanging.poll(LaneWorker.TIMEOUT.toSeconds(), TimeUnit.SECONDS));
  }
}
