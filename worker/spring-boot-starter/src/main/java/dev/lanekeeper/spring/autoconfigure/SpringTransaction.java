package dev.lanekeeper.spring.autoconfigure;

import static java.util.Objects.requireNonNull;

import dev.lanekeeper.api.Message;
import dev.lanekeeper.engine.BatchInterceptor;
import dev.lanekeeper.engine.MessageInterceptor;
import dev.lanekeeper.engine.TransactionProvider;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionException;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ReflectionUtils;

/** A message's transaction in the application's transaction manager. Confined to one thread. */
final class SpringTransaction
    implements TransactionProvider.Transaction, TransactionSynchronization {
  private static final Logger log = LoggerFactory.getLogger(SpringTransaction.class);
  private static final String CONNECTION_FAILURE = "08006";

  private final PlatformTransactionManager manager;
  private final TransactionStatus status;
  private final Connection connection;
  private final Optional<RoutingGuard> routing;
  private final Runnable endSelection;
  private final TransactionProvider.Callbacks callbacks;
  private final HandlerActions actions;
  private final List<Runnable> rollbackActions = new ArrayList<>();
  private boolean hasCalledHandler;
  private @Nullable Throwable firstFailure;
  private boolean committed;

  private SpringTransaction(
      ListenerDatabase database,
      TransactionDefinition definition,
      Runnable endSelection,
      TransactionProvider.Callbacks callbacks) {
    this.manager = database.manager();
    this.endSelection = endSelection;
    this.callbacks = callbacks;
    this.actions = new HandlerActions(database.dataSource());
    this.status = manager.getTransaction(definition);
    try {
      TransactionSynchronizationManager.setCurrentTransactionIsolationLevel(
          TransactionDefinition.ISOLATION_READ_COMMITTED);
      Object holder = TransactionSynchronizationManager.getResource(database.dataSource());
      this.connection = ((ConnectionHolder) requireNonNull(holder)).getConnection();
      this.routing =
          database.router().map(router -> new RoutingGuard(router, database.replicaKeys()));
      routing.ifPresent(guard -> guard.install(database.dataSource()));
    } catch (RuntimeException failure) {
      manager.rollback(status);
      throw failure;
    }
  }

  /** Returns a provider that runs the transactions of handlers in a listener's database. */
  static TransactionProvider provider(ListenerDatabase database) {
    AtomicReference<@Nullable TransactionDefinition> known = new AtomicReference<>();
    return callbacks -> {
      TransactionDefinition definition = known.get();
      if (definition == null) {
        definition = definitionFor(database.pool());
        known.set(definition);
      }
      Runnable endSelection = database.select();
      try {
        SpringTransaction transaction =
            new SpringTransaction(database, definition, endSelection, callbacks);
        TransactionSynchronizationManager.registerSynchronization(transaction);
        return transaction;
      } catch (RuntimeException failure) {
        endSelection.run();
        throw failure;
      }
    };
  }

  /**
   * Leaves the isolation level to the engine, if the pool of a PostgreSQL database has the right
   * one anyway. Spring would ask for it with a round trip in each transaction.
   */
  private static TransactionDefinition definitionFor(DataSource pool) throws SQLException {
    DefaultTransactionDefinition definition = definition();
    try (Connection connection = pool.getConnection()) {
      if (connection.getMetaData().getDatabaseProductName().equals("PostgreSQL")
          && connection.getTransactionIsolation() == Connection.TRANSACTION_READ_COMMITTED) {
        definition.setIsolationLevel(TransactionDefinition.ISOLATION_DEFAULT);
      }
    }
    return definition;
  }

  static DefaultTransactionDefinition definition() {
    DefaultTransactionDefinition definition =
        new DefaultTransactionDefinition(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
    definition.setName("lanekeeper");
    // With REPEATABLE READ, MySQL's gap locks cause deadlocks between transactions that insert new
    // message groups.
    definition.setIsolationLevel(TransactionDefinition.ISOLATION_READ_COMMITTED);
    return definition;
  }

  /** Returns the message's transaction, if the current thread is in one. */
  static Optional<SpringTransaction> current() {
    return TransactionSynchronizationManager.isSynchronizationActive()
        ? TransactionSynchronizationManager.getSynchronizations().stream()
            .filter(SpringTransaction.class::isInstance)
            .map(SpringTransaction.class::cast)
            .findFirst()
        : Optional.empty();
  }

  /** The outermost interceptor, which separates the calls that share a transaction. */
  static final class Separation implements BatchInterceptor {

    @Override
    public void intercept(Message message, Invocation handler) throws Exception {
      interceptBatch(List.of(message), handler);
    }

    @Override
    public void interceptBatch(List<Message> messages, Invocation handler) throws Exception {
      current().ifPresent(SpringTransaction::beginCall);
      handler.proceed();
    }
  }

  /**
   * The innermost interceptor. Flushes a handler's JPA changes within any context that the others
   * have set up, and notes the actions that the handler has registered.
   *
   * @param interceptors the application's interceptors, the outermost first
   */
  record Flush(List<MessageInterceptor> interceptors) implements BatchInterceptor {

    @Override
    public void intercept(Message message, Invocation handler) throws Exception {
      interceptBatch(List.of(message), handler);
    }

    @Override
    public void interceptBatch(List<Message> messages, Invocation handler) throws Exception {
      SpringTransaction transaction = current().orElse(null);
      if (transaction == null) {
        handler.proceed();
        return;
      }
      transaction.actions.collect(
          messages,
          interceptors,
          () -> {
            handler.proceed();
            transaction.flushChanges();
          });
    }
  }

  /** Lets the next call of a handler read the database, and not what earlier calls have cached. */
  void beginCall() {
    if (hasCalledHandler) {
      SessionCaches.clear();
    }
    hasCalledHandler = true;
  }

  void afterRollback(Runnable action) {
    rollbackActions.add(action);
  }

  private void flushChanges() {
    routing.ifPresent(RoutingGuard::requireNoViolation);
    if (status.isRollbackOnly()) {
      throw new IllegalStateException(
          "the transaction is marked rollback-only, usually because the handler caught an exception from a @Transactional method or from JPA; let it propagate, or declare noRollbackFor");
    }
    status.flush();
  }

  @Override
  public Connection connection() {
    return connection;
  }

  @Override
  public void commit() throws Exception {
    guardSynchronizations();
    try {
      manager.commit(status);
    } catch (RuntimeException | LinkageError | AssertionError failure) {
      if (firstFailure == null && hidesLostConnection(failure)) {
        throw new SQLException(
            "the connection was lost at the commit", CONNECTION_FAILURE, failure);
      }
      if (!committed) {
        // Prefer the exception that a beforeCommit callback threw, if any. If the subsequent
        // rollback fails too, Spring reports only the rollback's failure.
        ReflectionUtils.rethrowException(Objects.requireNonNullElse(firstFailure, failure));
      }
      log.warn("an after-commit action failed; its transaction is committed", failure);
    } finally {
      endSelection.run();
    }
    if (!committed) {
      throw new IllegalStateException("the transaction manager rolled back instead of committing");
    }
  }

  /**
   * After a failed commit, Spring rolls back. If the pool has closed the broken connection by then,
   * Spring reports only the pool's exception, which has no SQL state.
   */
  private boolean hidesLostConnection(Throwable failure) {
    return !committed
        && failure instanceof TransactionSystemException
        && failure.getCause() instanceof SQLException cause
        && cause.getSQLState() == null;
  }

  /**
   * Replaces each registered transaction synchronization with a wrapper from {@link #guard}, which
   * intercepts its failures before the commit. This object, which is a synchronization itself, is
   * registered last.
   */
  private void guardSynchronizations() {
    List<TransactionSynchronization> all =
        new ArrayList<>(TransactionSynchronizationManager.getSynchronizations());
    all.remove(this);
    all.add(this);
    TransactionSynchronizationManager.clearSynchronization();
    TransactionSynchronizationManager.initSynchronization();
    all.forEach(each -> TransactionSynchronizationManager.registerSynchronization(guard(each)));
  }

  /**
   * Returns a proxy that records an exception from {@code beforeCommit}, and wraps it in an {@link
   * IllegalStateException}. Spring treats an unwrapped {@link TransactionException} as a failed
   * commit and skips the rollback. JPA would then leak the connection, and JDBC would commit when
   * auto-commit is restored.
   */
  private TransactionSynchronization guard(TransactionSynchronization target) {
    InvocationHandler handler =
        (_, method, arguments) -> {
          if (HandlerActions.isAfterCommit(method)) {
            actions.run(
                target, method, () -> ReflectionUtils.invokeMethod(method, target, arguments));
            return null;
          }
          try {
            return method.invoke(target, arguments);
          } catch (InvocationTargetException failure) {
            if (!method.getName().equals("beforeCommit")) {
              throw failure.getTargetException();
            }
            firstFailure = failure.getTargetException();
            throw new IllegalStateException("a before-commit action failed", firstFailure);
          }
        };
    return (TransactionSynchronization)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {TransactionSynchronization.class},
            handler);
  }

  @Override
  public void rollback() {
    try {
      manager.rollback(status);
    } finally {
      endSelection.run();
    }
  }

  @Override
  public void beforeCommit(boolean readOnly) {
    flushChanges();
    callbacks.beforeCommit();
  }

  @Override
  public void beforeCompletion() {
    callbacks.beforeCompletion();
  }

  @Override
  public void afterCompletion(int result) {
    committed = result == STATUS_COMMITTED;
    if (result == STATUS_ROLLED_BACK) {
      rollbackActions.forEach(Runnable::run);
    }
  }
}
