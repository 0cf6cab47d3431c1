package dev.lanekeeper.common.jdbc;

import static dev.lanekeeper.common.jdbc.Proxies.call;
import static dev.lanekeeper.common.jdbc.Proxies.proxy;
import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@link GuardedConnection} as a proxy that can refuse a handler's calls to commit or
 * roll back. Not thread-safe.
 *
 * <p>When a statement fails, PostgreSQL aborts the whole transaction. The other databases undo only
 * that statement and would commit the rest. On these databases, the guard records the failure to
 * prevent the commit, because a handler that catches duplicate key errors often swallows lock
 * timeouts too. Constraint violations are not recorded, and a rollback to a savepoint clears the
 * recorded failure.
 */
final class ConnectionGuard implements InvocationHandler {
  private static final String INVALID_TRANSACTION_TERMINATION = "2D000";
  private static final String CONSTRAINT_VIOLATION_CLASS = "23";
  // MySQL reports a violated check constraint with a generic SQLSTATE instead of class 23, so the
  // violation is recognized by its vendor error code.
  private static final int MYSQL_CHECK_CONSTRAINT_VIOLATED = 3819;
  private static final String TRANSACTION_ROLLBACK_CLASS = "40";
  private static final Pattern ROLLBACK_TO_SAVEPOINT =
      Pattern.compile("\\brollback\\s+(work\\s+)?to\\b", Pattern.CASE_INSENSITIVE);

  private final Connection connection;
  private final DatabaseProduct product;
  private boolean active;

  /**
   * The first recorded failure that a rollback to a savepoint does not clear, such as a deadlock or
   * a refused call.
   */
  private @Nullable SQLException transactionFailure;

  private @Nullable SQLException statementFailure;

  private ConnectionGuard(Connection connection, DatabaseProduct product) {
    this.connection = connection;
    this.product = product;
  }

  static GuardedConnection wrap(Connection connection, DatabaseProduct product) {
    return proxy(GuardedConnection.class, new ConnectionGuard(connection, product));
  }

  @Override
  public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
      throws Throwable {
    return switch (method.getName()) {
      case "startGuard" -> {
        active = true;
        transactionFailure = null;
        statementFailure = null;
        yield null;
      }
      case "stopGuard" -> {
        active = false;
        yield Optional.ofNullable(
            transactionFailure != null ? transactionFailure : statementFailure);
      }

      default ->
          active ? callConnection(proxy, method, arguments) : call(connection, method, arguments);
    };
  }

  private @Nullable Object callConnection(
      Object proxy, Method method, Object @Nullable [] arguments) throws Throwable {
    switch (method.getName()) {
      case "commit" ->
          throw refuse("commit() is not allowed: the worker commits when the handler returns");
      case "setAutoCommit" -> {
        if (Boolean.TRUE.equals(firstOf(arguments))) {
          throw refuse("auto-commit is not allowed: the worker commits when the handler returns");
        }
      }
      case "rollback" -> {
        if (arguments == null) {
          throw refuse("rollback() is not allowed: throw an exception, or use a savepoint");
        }
        statementFailure = null;
      }
      case "close" -> refuse("the handler closed the connection, which belongs to the worker");
      case "createStatement", "prepareStatement", "prepareCall" -> {
        if (product != DatabaseProduct.POSTGRESQL) {
          return guardedStatement(proxy, method, arguments);
        }
      }
      default -> {}
    }
    return call(connection, method, arguments);
  }

  private Object guardedStatement(
      Object connectionProxy, Method factory, Object @Nullable [] factoryArguments)
      throws Throwable {
    Object statement = requireNonNull(callWithSql(connection, factory, factoryArguments));
    return proxy(
        factory.getReturnType(),
        (_, method, arguments) -> {
          String name = method.getName();
          if (name.equals("getConnection")) {
            return connectionProxy;
          }
          if (!name.startsWith("execute") && !name.equals("addBatch")) {
            return call(statement, method, arguments);
          }
          Object result = callWithSql(statement, method, arguments);
          if (statementFailure != null
              && firstOf(arguments == null ? factoryArguments : arguments) instanceof String sql
              && ROLLBACK_TO_SAVEPOINT.matcher(sql).find()) {
            statementFailure = null;
          }
          return result;
        });
  }

  /** Calls a method that prepares or executes a statement, and records its failure. */
  private @Nullable Object callWithSql(Object target, Method method, Object @Nullable [] arguments)
      throws Throwable {
    if (firstOf(arguments) instanceof String sql
        && product == DatabaseProduct.MARIADB
        && ImplicitCommit.isCausedBy(sql)) {
      throw refuse(
          "the statement would commit the transaction, and with it a message that is not applied"
              + " yet; leave it out, or run it before the worker starts: "
              + sql.strip().lines().findFirst().orElse(""));
    }
    try {
      return call(target, method, arguments);
    } catch (SQLException failure) {
      String state = String.valueOf(failure.getSQLState());
      if (state.startsWith(TRANSACTION_ROLLBACK_CLASS)) {
        transactionFailure = requireNonNullElse(transactionFailure, failure);
      } else if (!state.startsWith(CONSTRAINT_VIOLATION_CLASS)
          && failure.getErrorCode() != MYSQL_CHECK_CONSTRAINT_VIOLATED) {
        statementFailure = requireNonNullElse(statementFailure, failure);
      }
      throw failure;
    }
  }

  /** Records that the transaction must not commit, and returns the reason as an exception. */
  private SQLException refuse(String reason) {
    SQLException refusal = new SQLException(reason, INVALID_TRANSACTION_TERMINATION);
    transactionFailure = requireNonNullElse(transactionFailure, refusal);
    return refusal;
  }

  private static @Nullable Object firstOf(Object @Nullable [] arguments) {
    return arguments == null ? null : arguments[0];
  }
}
