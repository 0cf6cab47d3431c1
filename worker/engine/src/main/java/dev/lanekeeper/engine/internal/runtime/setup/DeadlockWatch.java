package dev.lanekeeper.engine.internal.runtime.setup;

import dev.lanekeeper.common.jdbc.PlainStatements;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.JdbiException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a set-up on PostgreSQL wait longer than a {@link LockBudget} allows. A second connection
 * cancels its statement as soon as it is part of a deadlock, because PostgreSQL could end a writer
 * instead. Thread-safe.
 */
final class DeadlockWatch implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(DeadlockWatch.class);

  private static final long INTERVAL_MILLIS = 10;

  private static final String WAITS_FOR_ITSELF =
      """
      with recursive blocker (pid) as (
        select unnest(pg_blocking_pids(?))
        union
        select unnest(pg_blocking_pids(pid)) from blocker)
      select count(*) > 0 from blocker where pid = ?
      """;

  private final Jdbi jdbi;
  private final CountDownLatch closed = new CountDownLatch(1);
  private volatile boolean hasCancelled;

  DeadlockWatch(Jdbi jdbi) {
    this.jdbi = jdbi;
  }

  /** Starts to watch the current transaction of a connection. */
  void start(Connection connection) throws SQLException {
    int session = Integer.parseInt(PlainStatements.query(connection, "select pg_backend_pid()"));
    Thread thread = new Thread(() -> watch(session), "lanekeeper-set-up-watch");
    thread.setDaemon(true);
    thread.start();
  }

  /** Returns the failure of a statement, but as a deadlock if this watch has caused it. */
  SQLException explain(SQLException failure) {
    return hasCancelled
        ? new SQLException("it would deadlock a transaction that uses its tables", "40P01")
        : failure;
  }

  @Override
  public void close() {
    closed.countDown();
  }

  private void watch(int session) {
    try {
      while (!hasCancelled && !closed.await(INTERVAL_MILLIS, TimeUnit.MILLISECONDS)) {
        if (waitsForItself(session) && closed.getCount() > 0) {
          hasCancelled = true;
          jdbi.useHandle(handle -> handle.execute("select pg_cancel_backend(?)", session));
        }
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    } catch (JdbiException failure) {
      log.debug("the set-up cannot be watched, so PostgreSQL resolves its deadlocks", failure);
    }
  }

  private boolean waitsForItself(int session) {
    return jdbi.withHandle(
        handle -> handle.select(WAITS_FOR_ITSELF, session, session).mapTo(Boolean.class).one());
  }
}
