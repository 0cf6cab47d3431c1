package dev.lanekeeper.common.jdbc;

import static java.util.Objects.requireNonNull;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Turns auto-commit back on only when the connection is next used outside a transaction. On MariaDB
 * and MySQL each change is a round trip, so consecutive transactions save two. Not thread-safe.
 */
public final class LazyAutoCommit implements InvocationHandler {

  /** The methods that a pool calls between two uses, and that open no transaction. */
  private static final Set<String> WITHOUT_STATEMENT =
      Set.of(
          "isClosed",
          "isValid",
          "clearWarnings",
          "getNetworkTimeout",
          "setNetworkTimeout",
          "close",
          "abort",
          "hashCode",
          "toString");

  private final Connection connection;
  private boolean hasJustEnded;
  private boolean isPending;

  private LazyAutoCommit(Connection connection) {
    this.connection = connection;
  }

  public static Connection wrap(Connection connection) {
    return Proxies.proxy(Connection.class, new LazyAutoCommit(connection));
  }

  @Override
  public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
      throws Throwable {
    String name = method.getName();
    if (name.equals("getAutoCommit")) {
      return isPending || connection.getAutoCommit();
    }
    if (name.equals("setAutoCommit") && hasJustEnded) {
      isPending = (boolean) requireNonNull(arguments)[0];
      return null;
    }
    if (WITHOUT_STATEMENT.contains(name)) {
      return Proxies.call(connection, method, arguments);
    }
    hasJustEnded = false;
    if (isPending) {
      connection.setAutoCommit(true);
      isPending = false;
    }
    Object result = Proxies.call(connection, method, arguments);
    hasJustEnded =
        arguments == null
            && (name.equals("commit") || name.equals("rollback"))
            && !connection.getAutoCommit();
    return result;
  }
}
