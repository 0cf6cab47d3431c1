package dev.lanekeeper.spring.internal;

import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.core.PriorityOrdered;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Listens to a transaction manager, and knows whether the thread's transaction on its data source
 * has already ended. Spring itself reports a transaction as active while its after-commit actions
 * run. Thread-safe.
 */
public final class CompletedTransactions {

  /** The connection holders of completed transactions. Each transaction has its own. */
  private static final ThreadLocal<Set<Object>> HOLDERS =
      ThreadLocal.withInitial(() -> Collections.newSetFromMap(new WeakHashMap<>()));

  private CompletedTransactions() {}

  /** Listens to a manager of this data source, and of no other. */
  public static void watch(PlatformTransactionManager manager, DataSource dataSource) {
    if (manager instanceof ConfigurableTransactionManager configurable) {
      configurable.addListener(new Listener(dataSource));
    }
  }

  /** Returns whether the thread still has the connection of a transaction that has ended. */
  public static boolean isCompleted(DataSource dataSource) {
    return HOLDERS.get().contains(TransactionSynchronizationManager.getResource(dataSource));
  }

  private record Listener(DataSource dataSource) implements TransactionExecutionListener {

    @Override
    public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
      if (transaction.isNewTransaction()) {
        // A holder that the application has bound itself can serve several transactions.
        HOLDERS.get().remove(TransactionSynchronizationManager.getResource(dataSource));
      }
    }

    @Override
    public void beforeCommit(TransactionExecution transaction) {
      watch(transaction);
    }

    @Override
    public void beforeRollback(TransactionExecution transaction) {
      watch(transaction);
    }

    private void watch(TransactionExecution transaction) {
      Object holder = TransactionSynchronizationManager.getResource(dataSource);
      if (holder != null
          && transaction.isNewTransaction()
          && TransactionSynchronizationManager.isSynchronizationActive()) {
        TransactionSynchronizationManager.registerSynchronization(new Completion(holder));
      }
    }
  }

  /** Runs before the application's actions; the listener's own {@code afterCommit} follows them. */
  private record Completion(Object holder) implements TransactionSynchronization, PriorityOrdered {
    @Override
    public int getOrder() {
      return HIGHEST_PRECEDENCE;
    }

    @Override
    public void afterCommit() {
      HOLDERS.get().add(holder);
    }

    @Override
    public void afterCompletion(int status) {
      if (status == STATUS_ROLLED_BACK) {
        HOLDERS.get().add(holder);
      }
    }
  }
}
