package dev.lanekeeper.common.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets one thread use the same borrowed connection for consecutive transactions, so that its
 * session is set up and restored only once. Another thread may close a lent connection, which then
 * returns to the pool.
 *
 * <p>A thread gives its connection up early if another consumer needs one. None is kept behind
 * PgBouncer, for effects, or with a transaction provider such as Spring's.
 */
public final class ConnectionKeeper implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(ConnectionKeeper.class);

  /** Well below two seconds, after which HikariCP may report a leak. */
  private static final Duration MAX_TIME = Duration.ofMillis(500);

  private static final ThreadLocal<ConnectionKeeper> CURRENT = new ThreadLocal<>();

  private final long start = System.nanoTime();
  private @Nullable BorrowedConnections source;
  private @Nullable Connection idle;

  private ConnectionKeeper() {}

  /** Keeps the next connection that this thread borrows, until the keeper is closed. */
  public static ConnectionKeeper open() {
    ConnectionKeeper keeper = new ConnectionKeeper();
    CURRENT.set(keeper);
    return keeper;
  }

  /** Closes this thread's keeper, if it has one. */
  public static void giveBack() {
    Optional.ofNullable(CURRENT.get()).ifPresent(ConnectionKeeper::close);
  }

  /** Returns this thread's keeper, if it can lend a connection of the source. */
  static Optional<ConnectionKeeper> freeFor(BorrowedConnections source) {
    return Optional.ofNullable(CURRENT.get())
        .filter(keeper ->
            keeper.source == null || (keeper.source.equals(source) && keeper.idle != null));
  }

  /** Returns whether a connection is ready for a further transaction, and need not return yet. */
  public boolean canContinue() {
    return idle != null && System.nanoTime() - start < MAX_TIME.toNanos();
  }

  Connection lend(BorrowedConnections from) throws SQLException {
    Connection connection = idle == null ? from.openToKeep() : idle;
    source = from;
    idle = null;
    AtomicBoolean isReturned = new AtomicBoolean();
    return Proxies.proxy(
        Connection.class,
        (_, method, arguments) -> {
          if (method.getName().equals("close")) {
            if (!isReturned.getAndSet(true)) {
              takeBack(connection);
            }
            return null;
          }
          if (!isReturned.get() || method.getDeclaringClass() == Object.class) {
            return Proxies.call(connection, method, arguments);
          }
          if (method.getName().equals("isClosed")) {
            return true;
          }
          throw new SQLException("the connection is closed", "08003");
        });
  }

  private void takeBack(Connection connection) throws SQLException {
    if (equals(CURRENT.get()) && isReusable(connection)) {
      idle = connection;
    } else {
      connection.close();
    }
  }

  private static boolean isReusable(Connection connection) {
    try {
      return !connection.isClosed() && connection.getAutoCommit();
    } catch (SQLException broken) {
      return false;
    }
  }

  /** Returns the connection to its pool. Never throws, because its work is committed. */
  @Override
  public void close() {
    CURRENT.remove();
    try {
      if (idle != null) {
        idle.close();
      }
    } catch (SQLException | RuntimeException failure) {
      log.debug("a kept connection did not close cleanly", failure);
    }
    idle = null;
  }
}
