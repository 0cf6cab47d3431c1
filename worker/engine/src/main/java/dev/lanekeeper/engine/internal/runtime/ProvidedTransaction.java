package dev.lanekeeper.engine.internal.runtime;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.lanekeeper.common.jdbc.ConnectionChanges;
import dev.lanekeeper.common.jdbc.Proxies;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.common.jdbc.SqlFailures;
import dev.lanekeeper.core.process.transaction.LateVerification;
import dev.lanekeeper.core.process.transaction.MessageTransaction;
import dev.lanekeeper.engine.TransactionProvider;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.transaction.TransactionException;
import org.jspecify.annotations.Nullable;

/**
 * Adapts one transaction of a {@link TransactionProvider}, such as Spring's transaction manager, to
 * a JDBC connection, so that {@link MessageTransaction} can treat it like a plain JDBC transaction.
 * Turning auto-commit off begins the transaction. Only the thread that began it can end it; other
 * threads may only abort the unwrapped connection.
 */
public final class ProvidedTransaction
    implements InvocationHandler, TransactionProvider.Callbacks, LateVerification {
  private static final String NO_CONNECTION = "08003";

  private final Thread owner = Thread.currentThread();
  private final SqlDatabase database;
  private final TransactionProvider provider;
  private boolean autoCommit = true;
  private boolean begun;
  private TransactionProvider.@Nullable Transaction transaction;
  private volatile @Nullable Connection connection;
  private @Nullable ConnectionChanges changes;
  private Runnable verification = () -> {};
  private Runnable rollbackAction = () -> {};
  private boolean verified;
  private boolean lostAtCommit;
  private @Nullable RuntimeException verificationFailure;

  private ProvidedTransaction(SqlDatabase database, TransactionProvider provider) {
    this.database = database;
    this.provider = provider;
  }

  /** Returns a Jdbi whose handles each serve one {@link MessageTransaction}. */
  public static Jdbi jdbi(SqlDatabase database, TransactionProvider provider) {
    return database.jdbi(
        () -> Proxies.proxy(Connection.class, new ProvidedTransaction(database, provider)));
  }

  @Override
  public void verifyBeforeCommit(Runnable check, Runnable beforeRollback) {
    verification = check;
    rollbackAction = beforeRollback;
  }

  @Override
  public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
      throws Throwable {
    Object argument = arguments == null ? null : arguments[0];
    if (method.getDeclaringClass() == Object.class) {
      return Proxies.call(this, method, arguments);
    }
    if (LateVerification.class.equals(argument)) {
      return method.getName().equals("unwrap") ? this : true;
    }
    switch (method.getName()) {
      case "getAutoCommit" -> {
        return autoCommit;
      }
      case "isClosed" -> {
        // The provider may have released the connection before its rollback returns.
        Connection current = connection;
        return current != null && current.isClosed();
      }
      case "setAutoCommit" -> {
        autoCommit = Boolean.TRUE.equals(argument);
        if (!autoCommit && !begun) {
          begin();
        }
      }
      case "commit" -> commit();
      case "rollback" -> {
        if (argument instanceof Savepoint savepoint) {
          connection().rollback(savepoint);
        } else {
          rollback();
        }
      }
      case "close" -> {} // The provider releases the connection when the transaction ends.
      default -> {
        return Proxies.call(connection(), method, arguments);
      }
    }
    return null;
  }

  private Connection connection() throws SQLException {
    Connection current = connection;
    if (current == null) {
      throw new SQLException("the message's transaction has ended", NO_CONNECTION);
    }
    return current;
  }

  private void begin() throws SQLException {
    begun = true;
    try {
      transaction = provider.begin(this);
    } catch (Exception failure) {
      throw SqlFailures.noConnection(failure);
    }
    try {
      join(transaction.connection());
    } catch (SQLException | RuntimeException failure) {
      try {
        rollback(); // Jdbi has not begun yet, and so would not roll back.
      } catch (SQLException rollbackFailure) {
        failure.addSuppressed(rollbackFailure);
      }
      throw failure;
    }
  }

  private void join(Connection provided) throws SQLException {
    if (provided.getAutoCommit()) {
      throw SqlFailures.noConnection(
          new IllegalStateException(
              "the transaction provider's connection is in auto-commit mode"));
    }
    changes = new ConnectionChanges(provided);
    connection = database.join(provided, changes);
  }

  private void commit() throws SQLException {
    TransactionProvider.Transaction ending = requireNonNull(transaction);
    transaction = null;
    try {
      ending.commit();
    } catch (Exception | LinkageError | AssertionError failure) {
      Throwable first = requireNonNullElse(verificationFailure, failure);
      lostAtCommit = SqlFailures.isConnectionFailure(first);
      throw first instanceof RuntimeException unchecked
          ? unchecked
          : new TransactionException("the transaction cannot commit", first);
    } finally {
      connection = null;
    }
    if (!verified) {
      throw new SQLException(
          "the transaction provider committed without a successful beforeCommit()",
          verificationFailure);
    }
  }

  /**
   * Rolls back the provider's transaction. Like a JDBC driver, throws if the connection was lost
   * during the commit, because {@link MessageTransaction} detects a lost connection by the failed
   * rollback.
   */
  private void rollback() throws SQLException {
    if (lostAtCommit) {
      throw new SQLException("the connection was lost at the commit", NO_CONNECTION);
    }
    TransactionProvider.Transaction ending = transaction;
    if (ending == null || !owner.equals(Thread.currentThread())) {
      return;
    }
    transaction = null;
    beforeCompletion();
    try {
      ending.rollback();
    } catch (Exception failure) {
      throw new SQLException("the transaction provider cannot roll back", failure);
    } finally {
      connection = null; // Until here, a timeout must be able to abort it.
    }
  }

  @Override
  public void beforeCommit() {
    try {
      verification.run();
      verified = true;
    } catch (RuntimeException failure) {
      // Remember why the before-commit check failed. The provider now rolls back, and an exception
      // from that rollback could hide the cause.
      verificationFailure = failure;
      throw failure;
    }
  }

  @Override
  public void beforeCompletion() {
    if (!verified) {
      rollbackAction.run();
    }
    if (changes != null) {
      changes.undo();
    }
  }
}
