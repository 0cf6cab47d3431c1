package dev.lanekeeper.spring.autoconfigure;

import static java.util.Objects.requireNonNull;

import dev.lanekeeper.common.jdbc.Proxies;
import java.sql.Connection;
import java.sql.Statement;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Allows only queries on the connection of a committed transaction, until it is closed.
 * Interceptors run again at that time, and what they write would be stored twice: restoring
 * auto-commit commits it. Confined to one thread.
 */
final class WriteGuard implements AutoCloseable {

  private static final Pattern QUERY = Pattern.compile("\\s*select\\b", Pattern.CASE_INSENSITIVE);

  private final DataSource dataSource;
  private final ConnectionHolder original;
  private final ConnectionHolder guarded;
  private boolean isActive;

  WriteGuard(DataSource dataSource) {
    this.dataSource = dataSource;
    this.original =
        (ConnectionHolder)
            requireNonNull(TransactionSynchronizationManager.getResource(dataSource));
    this.guarded = new ConnectionHolder(guard(Connection.class, original.getConnection()), true);
    setActive(true);
  }

  /** Runs code that may write. */
  void exempt(Runnable code) {
    setActive(false);
    try {
      code.run();
    } finally {
      setActive(true);
    }
  }

  @Override
  public void close() {
    setActive(false);
  }

  private void setActive(boolean active) {
    isActive = active;
    TransactionSynchronizationManager.unbindResource(dataSource);
    TransactionSynchronizationManager.bindResource(dataSource, active ? guarded : original);
  }

  private <T> T guard(Class<T> type, Object target) {
    return Proxies.proxy(
        type,
        (_, method, arguments) -> {
          if (isActive
              && method.getName().matches("prepare.*|execute.*|addBatch")
              && arguments != null
              && arguments[0] instanceof String sql
              && !QUERY.matcher(sql).lookingAt()) {
            throw new IllegalStateException("an interceptor must not write after the commit");
          }
          Object result = Proxies.call(target, method, arguments);
          return method.getName().equals("createStatement")
              ? guard(Statement.class, requireNonNull(result))
              : result;
        });
  }
}
