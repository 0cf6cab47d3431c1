package dev.lanekeeper.spring.internal;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.core.PriorityOrdered;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * Listens to a transaction manager, and knows whether the thread's transaction on its data source
 * has already ended. Spring itself reports a transaction as active while its after-commit actions
 * run. Thread-safe.
 */
public final class CompletedTransactions {

  /** Transaction managers have had listeners since Spring Boot 3.2. */
  private static final boolean HAS_LISTENERS =
      ClassUtils.isPresent(
          "org.springframework.transaction.TransactionExecutionListener",
          CompletedTransactions.class.getClassLoader());

  /** The connection holders of completed transactions. Each transaction has its own. */
  private static final ThreadLocal<Set<Object>> HOLDERS =
      ThreadLocal.withInitial(() -> Collections.newSetFromMap(new WeakHashMap<>()));

  private CompletedTransactions() {}

  /** Listens to a manager of this data source, and of no other. */
  public static void watch(PlatformTransactionManager manager, DataSource dataSource) {
    if (HAS_LISTENERS) {
      new Listener(dataSource).addTo(manager);
    }
  }

  /**
   * Returns whether the thread still has the connection of a transaction that has ended.
   *
   * @throws IllegalTransactionStateException if that is possible, but this version of Spring cannot
   *     show it
   */
  public static boolean isCompleted(DataSource dataSource) {
    if (!HAS_LISTENERS && mayBeCompleted()) {
      throw new IllegalTransactionStateException(
          "sending in an after-commit action needs Spring Boot 3.2; send inside the transaction, or"
              + " in a method with @Transactional(propagation = REQUIRES_NEW)");
    }
    return HOLDERS.get().contains(TransactionSynchronizationManager.getResource(dataSource));
  }

  /** Returns whether an after-commit action runs, unless it has just begun a new transaction. */
  private static boolean mayBeCompleted() {
    List<String> calls =
        StackWalker.getInstance()
            .walk(
                frames ->
                    frames
                        .filter(
                            frame ->
                                frame.getClassName().startsWith("org.springframework.transaction."))
                        .map(StackWalker.StackFrame::getMethodName)
                        .filter(
                            name ->
                                name.startsWith("invokeAfter")
                                    || name.equals("invokeWithinTransaction"))
                        .toList());
    return calls.stream().anyMatch(name -> name.startsWith("invokeAfter"))
        && (calls.get(0).startsWith("invokeAfter")
            || !TransactionAspectSupport.currentTransactionStatus().isNewTransaction());
  }

  private record Listener(DataSource dataSource) implements TransactionExecutionListener {

    void addTo(PlatformTransactionManager manager) {
      if (manager instanceof ConfigurableTransactionManager configurable) {
        configurable.addListener(this);
      }
    }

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
