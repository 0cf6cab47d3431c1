package dev.lanekeeper.core.store.sql;

import dev.lanekeeper.common.jdbc.PostgresStatus;
import dev.lanekeeper.core.store.Columns;
import dev.lanekeeper.core.store.IncomingMessage;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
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
   * another round trip and a subtransaction. If the fast path has marked the transaction, and the
   * server still reports that mark, no query is needed.
   */
  INBOX_ROW {
    private static final String WRITTEN_BY_THIS_TRANSACTION =
        """
        select attempt_id = :attempt_id and settled_at = current_timestamp
          from inbox
         where consumer_group = :consumer_group and source = :source and event_id = :event_id
        """;

    @Override
    public Mark mark(Handle handle, IncomingMessage message) {
      boolean isMarked = PostgresStatus.isInMarkedTransaction(handle.getConnection());
      return () ->
          (isMarked && PostgresStatus.isInMarkedTransaction(handle.getConnection()))
              || Columns.bindAttempt(handle.createQuery(WRITTEN_BY_THIS_TRANSACTION), message)
                  .map((row, _) -> row.getBoolean(1))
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
    public Mark mark(Handle handle, IncomingMessage message) {
      handle.execute("update message_group set held_count = 0 where false");
      return () -> handle.createQuery(GROUP_LOCKS).mapTo(Long.class).one() > 0;
    }
  },

  /**
   * The check for MariaDB and MySQL: sets a savepoint, which disappears when the transaction ends.
   * It uses the methods of JDBC, because SQL firewalls such as Druid's refuse the statements.
   */
  SAVEPOINT {
    private static final int ER_SP_DOES_NOT_EXIST = 1305;

    private static final String NAME = "lanekeeper_handler";

    @Override
    public Mark mark(Handle handle, IncomingMessage message) {
      Connection connection = handle.getConnection();
      try {
        Savepoint savepoint = connection.setSavepoint(NAME);
        return () -> release(connection, savepoint);
      } catch (SQLException failure) {
        throw new TransactionException("the transaction cannot be marked", failure);
      }
    }

    // Releases a savepoint, and returns false if it does not exist.
    private boolean release(Connection connection, Savepoint savepoint) {
      try {
        Savepoints.release(connection, savepoint);
        return true;
      } catch (SQLException failure) {
        if (failure.getErrorCode() == ER_SP_DOES_NOT_EXIST) {
          return false;
        }
        throw new TransactionException("the transaction cannot be verified", failure);
      }
    }
  };

  /** A mark by which a transaction can be recognized. */
  public interface Mark {
    /** Returns whether the marked transaction is still open. Throws if it can only roll back. */
    boolean isSameTransaction();
  }

  /**
   * Marks the current transaction before a handler runs.
   *
   * @param message a message whose inbox row the transaction has written
   */
  public abstract Mark mark(Handle handle, IncomingMessage message);
}
