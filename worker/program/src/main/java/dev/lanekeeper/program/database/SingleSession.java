package dev.lanekeeper.program.database;

import dev.lanekeeper.common.jdbc.Proxies;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import org.jspecify.annotations.Nullable;
import org.mariadb.jdbc.client.Context;
import org.mariadb.jdbc.export.HaMode;

/**
 * Ends a connection of MariaDB's driver together with its first session. With a URL such as {@code
 * jdbc:mariadb:sequential:}, the driver replaces a lost session by itself, sometimes without an
 * error. The new session would lack its settings, and the check for lost commits. The pool must
 * therefore open it. Not thread-safe.
 */
final class SingleSession implements InvocationHandler {

  private static final String CONNECTION_DOES_NOT_EXIST = "08003";

  private final org.mariadb.jdbc.Connection connection;
  private final Context session;

  private SingleSession(org.mariadb.jdbc.Connection connection) {
    this.connection = connection;
    this.session = connection.getContext();
  }

  /** Returns the connection itself if its driver never reconnects. */
  static Connection wrap(Connection connection) {
    return connection instanceof org.mariadb.jdbc.Connection driver
            && driver.getContext().getConf().haMode() != HaMode.NONE
        ? Proxies.proxy(Connection.class, new SingleSession(driver))
        : connection;
  }

  @Override
  public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
      throws Throwable {
    return switch (method.getName()) {
      case "isValid" ->
          Boolean.TRUE.equals(Proxies.call(connection, method, arguments)) && !hasReconnected();
      case "setAutoCommit",
          "commit",
          "rollback",
          "setSavepoint",
          "createStatement",
          "prepareStatement",
          "prepareCall" -> {
        requireFirstSession();
        Object result = Proxies.call(connection, method, arguments);
        requireFirstSession();
        yield result;
      }
      default -> Proxies.call(connection, method, arguments);
    };
  }

  private void requireFirstSession() throws SQLException {
    if (hasReconnected()) {
      connection.close();
      throw new SQLNonTransientConnectionException(
          "the connection has lost its session", CONNECTION_DOES_NOT_EXIST);
    }
  }

  /** With {@code replication:}, a read-only connection uses a second session, on a replica. */
  @SuppressWarnings("ReferenceEquality") // Two servers can give their sessions the same id.
  private boolean hasReconnected() throws SQLException {
    return !connection.isClosed() && connection.getContext() != session && !connection.isReadOnly();
  }
}
