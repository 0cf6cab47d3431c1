package dev.lanekeeper.engine.internal.runtime.setup;

import dev.lanekeeper.common.jdbc.PlainStatements;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Locale;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.JdbiException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Protects the writers of a table for which a set-up waits on PostgreSQL. A second connection looks
 * for a deadlock every {@value #INTERVAL_MILLIS} ms, and cancels the set-up's statement if it is
 * part of one. {@link HandlerSetUp} then tries the step again. Thread-safe.
 *
 * <p>If PostgreSQL notices the deadlock first, it can end the application's transaction instead.
 * That is rare, unless the pool has no free connection for this watch.
 */
final class DeadlockWatch implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(DeadlockWatch.class);

  static final String DEADLOCK_DETECTED = "40P01";
  private static final String QUERY_CANCELED = "57014";

  private static final long INTERVAL_MILLIS = 10;

  /**
   * Selects a value if the session waits for one that it blocks. One that only queues behind it for
   * the same table does not count, because PostgreSQL lets that one go first.
   */
  private static final String IF_DEADLOCKED =
      """
      with recursive blocker (pid) as (
        select unnest(pg_blocking_pids(:session))
        union
        select unnest(pg_blocking_pids(pid)) from blocker)
      select %s
       where exists (
         select 1
           from blocker join pg_locks wanted using (pid)
          where not wanted.granted
            and :session = any (pg_blocking_pids(pid))
            and not exists (
              select 1 from pg_locks own
               where own.pid = :session and not own.granted and own.relation = wanted.relation))
      """;

  private static final String DETECT = String.format(Locale.ROOT, IF_DEADLOCKED, "true");

  /** Checks again, because the session may have gone on to other work. */
  private static final String CANCEL =
      String.format(Locale.ROOT, IF_DEADLOCKED, "pg_cancel_backend(:session)");

  private final Jdbi jdbi;
  private final CountDownLatch closed = new CountDownLatch(1);
  private volatile boolean hasFoundDeadlock;

  DeadlockWatch(Jdbi jdbi) {
    this.jdbi = jdbi;
  }

  /** Starts to watch the current transaction of a connection. */
  void start(Connection connection) throws SQLException {
    int session = Integer.parseInt(PlainStatements.query(connection, "select pg_backend_pid()"));
    Thread.ofPlatform().daemon().name("lanekeeper-set-up-watch").start(() -> watch(session));
  }

  /** Returns the failure of a statement, but as a deadlock if this watch has caused it. */
  SQLException explain(SQLException failure) {
    return hasFoundDeadlock && QUERY_CANCELED.equals(failure.getSQLState())
        ? new SQLException(
            "it would deadlock a transaction that uses its tables", DEADLOCK_DETECTED)
        : failure;
  }

  @Override
  public void close() {
    closed.countDown();
  }

  private void watch(int session) {
    try {
      while (!closed.await(INTERVAL_MILLIS, TimeUnit.MILLISECONDS)) {
        jdbi.useHandle(handle -> {
          if (hasRow(handle, DETECT, session) && closed.getCount() > 0) {
            hasFoundDeadlock = true;
            if (hasRow(handle, CANCEL, session)) {
              close();
            }
          }
        });
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    } catch (JdbiException failure) {
      log.debug("the set-up cannot be watched, so PostgreSQL resolves its deadlocks", failure);
    }
  }

  private static boolean hasRow(Handle handle, String query, int session) {
    return handle
        .createQuery(query)
        .bind("session", session)
        .mapTo(Boolean.class)
        .findOne()
        .isPresent();
  }
}
