package dev.lanekeeper.common.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records changes to a borrowed connection, and undoes them in reverse order on {@link #close}. If
 * undoing fails, the connection is aborted, so that the pool does not hand it out again. Not
 * thread-safe.
 */
public final class ConnectionChanges implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(ConnectionChanges.class);

  private final Connection connection;
  private final Deque<Undo> undos = new ArrayDeque<>();

  /** Undoes one change. */
  public interface Undo {
    void run() throws SQLException;
  }

  public ConnectionChanges(Connection connection) {
    this.connection = connection;
  }

  public void onClose(Undo undo) {
    undos.push(undo);
  }

  public void setAutoCommit(boolean autoCommit) throws SQLException {
    boolean before = connection.getAutoCommit();
    onClose(() -> connection.setAutoCommit(before));
    connection.setAutoCommit(autoCommit);
  }

  void setNetworkTimeout(Duration timeout) throws SQLException {
    int before = connection.getNetworkTimeout();
    onClose(() -> connection.setNetworkTimeout(Runnable::run, before));
    connection.setNetworkTimeout(Runnable::run, (int) timeout.toMillis());
  }

  void setReadCommitted() throws SQLException {
    int before = connection.getTransactionIsolation();
    if (before != Connection.TRANSACTION_READ_COMMITTED) {
      onClose(() -> connection.setTransactionIsolation(before));
      connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
    }
  }

  /**
   * Rolls back an open transaction and undoes the changes. Never throws, because the caller's work
   * may be committed already.
   */
  @Override
  public void close() {
    undo(true);
  }

  /**
   * Undoes the changes without rolling back. The caller ends the open transaction afterwards. Never
   * throws.
   */
  public void undo() {
    undo(false);
  }

  private void undo(boolean rollBack) {
    try {
      if (rollBack && !undos.isEmpty() && !connection.getAutoCommit()) {
        connection.rollback();
      }
      while (!undos.isEmpty()) {
        undos.pop().run();
      }
    } catch (SQLException | RuntimeException failure) {
      undos.clear();
      if (!SqlFailures.isConnectionFailure(failure) && !isClosed()) {
        log.warn(
            "discarding a connection whose settings cannot be restored: {}",
            SqlFailures.firstLine(failure.getMessage()));
      }
      try {
        Wrappers.discard(connection);
        // This call is meant to fail on the aborted connection. The pool sees the exception, and
        // evicts the connection.
        connection.rollback();
      } catch (SQLException | RuntimeException closed) {
        log.debug("discarded a connection whose settings could not be restored", failure);
      }
    }
  }

  private boolean isClosed() {
    try {
      return connection.isClosed();
    } catch (SQLException unusable) {
      return true;
    }
  }
}
