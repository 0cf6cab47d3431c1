package dev.lanekeeper.common.jdbc;

import static dev.lanekeeper.common.jdbc.PlainStatements.execute;
import static dev.lanekeeper.common.jdbc.Proxies.call;
import static dev.lanekeeper.common.jdbc.Proxies.proxy;
import static java.sql.Connection.TRANSACTION_READ_COMMITTED;
import static java.util.Objects.requireNonNull;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * A connection proxy that changes the variables of a MariaDB or MySQL session before its first
 * statement, and restores them. Around a transaction, the same two statements also switch
 * auto-commit.
 *
 * <p>Auto-commit and the isolation level are then set through JDBC as well, because pools cache
 * them. MariaDB's driver knows the session's state, and sends nothing for these calls. Not
 * thread-safe.
 */
final class BorrowedMariaDbSession implements InvocationHandler {
  private final Connection connection;
  private final SessionMark mark;
  private final String changeSql;
  private final String restoreSql;
  private final int previousIsolation;
  private String unmark = "";
  private boolean isChanged;
  private boolean isGivenBack;

  private BorrowedMariaDbSession(
      Connection connection, SessionMark mark, String changeSql, String restoreSql)
      throws SQLException {
    this.connection = connection;
    this.mark = mark;
    this.changeSql = changeSql;
    this.restoreSql = restoreSql;
    this.previousIsolation = connection.getTransactionIsolation();
  }

  /**
   * Wraps a connection.
   *
   * @param changeSql a {@code set} statement that includes {@code READ COMMITTED}
   * @param restoreSql a {@code set} statement that undoes it
   */
  static Connection wrap(
      Connection connection,
      SessionMark mark,
      String changeSql,
      String restoreSql,
      ConnectionChanges changes)
      throws SQLException {
    BorrowedMariaDbSession session =
        new BorrowedMariaDbSession(connection, mark, changeSql, restoreSql);
    changes.onClose(session::giveBack);
    return proxy(Connection.class, session);
  }

  @Override
  public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
      throws Throwable {
    switch (method.getName()) {
      case "setAutoCommit" -> {
        if (!(boolean) requireNonNull(arguments)[0]) {
          change(", @@session.autocommit = 0");
        } else if (!connection.getAutoCommit()) {
          restore(", @@session.autocommit = 1");
        }
      }
      case "createStatement",
          "prepareStatement",
          "prepareCall",
          "setSavepoint",
          "getTransactionIsolation" ->
          change("");
      default -> {}
    }
    return call(connection, method, arguments);
  }

  private void change(String moreAssignments) throws SQLException {
    if (!isChanged && !isGivenBack) {
      // The session may lack the mode that its driver reports; see AutoCommitDefault.
      String reportedMode = connection.getAutoCommit() ? ", @@session.autocommit = 1" : "";
      // If it fails, no variable changes.
      unmark = mark.setAndMarkMariaDb(connection, changeSql + reportedMode + moreAssignments);
      isChanged = true;
      reportIsolation(TRANSACTION_READ_COMMITTED);
    }
  }

  private void restore(String moreAssignments) throws SQLException {
    if (isChanged) {
      execute(connection, restoreSql + moreAssignments + unmark);
      reportIsolation(previousIsolation);
      isChanged = false;
    }
  }

  /** Restores the session for good. A framework's callbacks may still run statements afterwards. */
  private void giveBack() throws SQLException {
    isGivenBack = true;
    restore("");
  }

  private void reportIsolation(int level) throws SQLException {
    if (previousIsolation != TRANSACTION_READ_COMMITTED) {
      connection.setTransactionIsolation(level);
    }
  }
}
