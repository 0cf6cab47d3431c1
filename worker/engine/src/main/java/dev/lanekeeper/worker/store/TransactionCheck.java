package dev.lanekeeper.worker.store;

import java.sql.SQLException;
import java.sql.Statement;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.transaction.TransactionException;

/**
 * The ways to ask a database whether a handler has committed or rolled back the transaction in
 * which it was called.
 */
public enum TransactionCheck {
  /**
   * The check for PostgreSQL: compares the timestamp of the message's inbox row with {@code
   * current_timestamp}, which is constant within a transaction. After a rollback the row is
   * missing, and after a commit its timestamp is earlier. Using a savepoint instead would cost
   * another round trip and a subtransaction.
   */
  INBOX_ROW {
    private static final String WRITTEN_BY_THIS_TRANSACTION =
        """
        select attempt_id = :attempt_id and settled_at = current_timestamp
          from inbox
         where consumer_group = :consumer_group and source = :source and event_id = :event_id
        """;

    @Override
    public boolean isSameTransaction(Handle handle, IncomingMessage message) {
      return Columns.bindAttempt(handle.createQuery(WRITTEN_BY_THIS_TRANSACTION), message)
          .map((row, context) -> row.getBoolean(1))
          .findOne()
          .orElse(false);
    }
  },

  /**
   * The check for H2: locks a table with an empty update, and later asks whether the lock is still
   * held.
   */
  TABLE_LOCK {
    private static final String GROUP_LOCKS =
        """
        select count(*)
          from information_schema.locks
         where session_id = session_id() and lower(table_name) = 'message_group'
        """;

    @Override
    public void mark(Handle handle) {
      handle.execute("update message_group set held_count = 0 where false");
    }

    @Override
    public boolean isSameTransaction(Handle handle, IncomingMessage message) {
      return handle.createQuery(GROUP_LOCKS).mapTo(Long.class).one() > 0;
    }
  },

  /**
   * The check for MariaDB and MySQL: sets a savepoint, which disappears when the transaction ends.
   */
  SAVEPOINT {
    private static final int ER_SP_DOES_NOT_EXIST = 1305;

    @Override
    public void mark(Handle handle) {
      execute(handle, "savepoint lanekeeper_handler");
    }

    @Override
    public boolean isSameTransaction(Handle handle, IncomingMessage message) {
      return execute(handle, "release savepoint lanekeeper_handler");
    }

    /** Executes a savepoint statement, and returns false if the savepoint does not exist. */
    private boolean execute(Handle handle, String sql) {
      try (Statement statement = handle.getConnection().createStatement()) {
        statement.execute(sql);
        return true;
      } catch (SQLException failure) {
        if (failure.getErrorCode() == ER_SP_DOES_NOT_EXIST) {
          return false;
        }
        throw new TransactionException("the transaction cannot be verified", failure);
      }
    }
  };

  /** Marks the current transaction before a handler runs, so that it can be recognized later. */
  public void mark(Handle handle) {}

  /**
   * Returns whether the marked transaction is still open. Throws if it can only roll back.
   *
   * @param message a message whose inbox row the marked transaction has written
   */
  public abstract boolean isSameTransaction(Handle handle, IncomingMessage message);
}
