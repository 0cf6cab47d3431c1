package dev.lanekeeper.testing;

import dev.lanekeeper.engine.TransactionProvider;
import dev.lanekeeper.engine.internal.runtime.ProvidedTransaction;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;

/** A provider that, like a framework, releases the connection when the transaction ends. */
public record PoolTransactions(DataSource dataSource) implements TransactionProvider {
  /**
   * Lets a fixture borrow from a pool, and run its handlers in provided transactions or in its own.
   */
  public static ApplicationPool borrow(
      ProcessingFixture fixture, ApplicationPool.Kind kind, boolean isProvided) {
    return fixture.borrowFrom(
        kind,
        (database, pool) ->
            isProvided
                ? ProvidedTransaction.jdbi(database, new PoolTransactions(pool))
                : database.jdbi());
  }

  @Override
  public Transaction begin(Callbacks callbacks) throws SQLException {
    Connection connection = dataSource.getConnection();
    try {
      connection.setAutoCommit(false);
    } catch (SQLException failure) {
      try (connection) {
        throw failure;
      }
    }
    return new JdbcTransaction(connection, callbacks);
  }

  private record JdbcTransaction(Connection connection, TransactionProvider.Callbacks callbacks)
      implements TransactionProvider.Transaction {
    @Override
    public void commit() throws SQLException {
      try {
        callbacks.beforeCommit();
      } catch (RuntimeException failure) {
        callbacks.beforeCompletion();
        rollback();
        throw failure;
      }
      try (connection) {
        callbacks.beforeCompletion();
        connection.commit();
      }
    }

    @Override
    public void rollback() throws SQLException {
      try (connection) {
        connection.setAutoCommit(false);
        connection.rollback();
      }
    }
  }
}
