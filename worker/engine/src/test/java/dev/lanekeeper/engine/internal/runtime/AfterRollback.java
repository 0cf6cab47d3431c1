package dev.lanekeeper.engine.internal.runtime;

import dev.lanekeeper.engine.TransactionProvider;
import java.sql.Connection;

/** Runs an action after a rollback has released the connection, even if the rollback fails. */
record AfterRollback(TransactionProvider.Transaction transaction, Runnable action)
    implements TransactionProvider.Transaction {
  @Override
  public Connection connection() {
    return transaction.connection();
  }

  @Override
  public void commit() throws Exception {
    transaction.commit();
  }

  @Override
  public void rollback() throws Exception {
    try {
      transaction.rollback();
    } finally {
      action.run();
    }
  }
}
