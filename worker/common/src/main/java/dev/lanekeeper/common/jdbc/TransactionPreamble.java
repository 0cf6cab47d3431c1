package dev.lanekeeper.common.jdbc;

import static dev.lanekeeper.common.jdbc.Proxies.call;
import static dev.lanekeeper.common.jdbc.Proxies.proxy;
import static java.util.Objects.requireNonNull;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A connection proxy that runs fixed statements at the start of each transaction. In auto-commit
 * mode, each statement gets a transaction of its own for this purpose. Not thread-safe.
 */
final class TransactionPreamble implements InvocationHandler {
  private final Connection connection;
  private final List<String> statements;
  private boolean begun;

  private TransactionPreamble(Connection connection, List<String> statements) {
    this.connection = connection;
    this.statements = statements;
  }

  static Connection wrap(Connection connection, List<String> statements) {
    return proxy(Connection.class, new TransactionPreamble(connection, statements));
  }

  @Override
  public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
      throws Throwable {
    switch (method.getName()) {
      case "commit", "rollback" -> {
        if (arguments == null) { // A rollback to a savepoint does not end the transaction.
          begun = false;
        }
      }
      case "setAutoCommit" -> {
        if ((boolean) requireNonNull(arguments)[0]) {
          begun = false;
        }
      }
      case "setSavepoint" -> begin();
      default -> {}
    }
    Object result = call(connection, method, arguments);
    return result instanceof Statement statement
        ? intercept(method.getReturnType(), statement)
        : result;
  }

  private Object intercept(Class<?> type, Statement statement) {
    return proxy(
        type,
        (_, method, arguments) ->
            method.getName().startsWith("execute")
                ? execute(statement, method, arguments)
                : call(statement, method, arguments));
  }

  private @Nullable Object execute(
      Statement statement, Method method, Object @Nullable [] arguments) throws Throwable {
    if (!connection.getAutoCommit()) {
      begin();
      return call(statement, method, arguments);
    }
    // Fetch all rows at once. The commit below would close a server-side cursor before the caller
    // has read the result set.
    statement.setFetchSize(0);
    try (ConnectionChanges changes = new ConnectionChanges(connection)) {
      changes.setAutoCommit(false);
      PlainStatements.executeAll(connection, statements);
      Object result = call(statement, method, arguments);
      connection.commit();
      return result;
    }
  }

  private void begin() throws SQLException {
    if (!begun && !connection.getAutoCommit()) {
      PlainStatements.executeAll(connection, statements);
      begun = true;
    }
  }
}
