package dev.lanekeeper.common.jdbc;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * Reads what a PostgreSQL server has reported with its last response, without a round trip. Uses
 * reflection, because the application chooses the driver. Stateless.
 */
public final class PostgresStatus {

  /**
   * Marks the current transaction. Since version 14, the server reports each change of this
   * setting, and undoes it when the transaction ends. It affects only transactions that begin
   * meanwhile. A pooler could mistake the mark for a read-only server, so it is set only if the
   * parameter {@code process_id}, from {@link #processId}, is the server's own.
   */
  public static final String MARK =
      "case when pg_backend_pid() = :process_id"
          + " then set_config('default_transaction_read_only', 'on', true) end";

  private static final List<Class<?>> DRIVER =
      Wrappers.loadable("org.postgresql.core.BaseConnection");
  private static final Optional<Method> PARAMETER = method("getParameterStatus", String.class);
  private static final Optional<Method> STATE = method("getTransactionState");
  private static final Optional<Method> PROCESS_ID = method("getBackendPID");

  private static final Optional<Method> EXECUTOR = method("getQueryExecutor");

  /** The driver's reference to its running {@code COPY}, for which it has no accessor. */
  private static final Optional<Field> COPY = copyField();

  private PostgresStatus() {}

  /** Returns the process id that the driver got when it connected, or 0. Poolers invent theirs. */
  public static int processId(Connection connection) {
    try {
      Object driver = Wrappers.unwrap(connection, DRIVER).orElse(null);
      return driver != null && PROCESS_ID.isPresent() ? (int) PROCESS_ID.get().invoke(driver) : 0;
    } catch (SQLException | ReflectiveOperationException unknown) {
      return 0;
    }
  }

  /**
   * Returns true only if the connection's transaction has the {@link #MARK}, and has not failed.
   * Returns false if {@link #hasOpenCopy} does not know the driver, so that the caller's query
   * waits for such a {@code COPY} instead of the commit.
   */
  public static boolean isInMarkedTransaction(Connection connection) {
    try {
      Object driver = Wrappers.unwrap(connection, DRIVER).orElse(null);
      return driver != null
          && PARAMETER.isPresent()
          && STATE.isPresent()
          && COPY.isPresent()
          && "on".equals(PARAMETER.get().invoke(driver, "default_transaction_read_only"))
          && "OPEN".equals(String.valueOf(STATE.get().invoke(driver)))
          && !((Connection) driver).isClosed();
    } catch (SQLException | ReflectiveOperationException unknown) {
      return false;
    }
  }

  /** Returns the encoding of the database; empty if the connection is not to PostgreSQL. */
  static Optional<String> serverEncoding(Connection connection) {
    try {
      Object driver = Wrappers.unwrap(connection, DRIVER).orElse(null);
      return driver != null && PARAMETER.isPresent()
          ? Optional.ofNullable((String) PARAMETER.get().invoke(driver, "server_encoding"))
          : Optional.empty();
    } catch (SQLException | ReflectiveOperationException unknown) {
      return Optional.empty();
    }
  }

  /**
   * Returns whether a {@code COPY} has begun and not ended. Until it ends, the driver lets every
   * statement, commit and rollback wait without a limit.
   */
  public static boolean hasOpenCopy(Connection connection) {
    try {
      Object driver = Wrappers.unwrap(connection, DRIVER).orElse(null);
      return driver != null
          && EXECUTOR.isPresent()
          && COPY.isPresent()
          && COPY.get().get(EXECUTOR.get().invoke(driver)) != null;
    } catch (SQLException | ReflectiveOperationException unknown) {
      return false;
    }
  }

  private static Optional<Field> copyField() {
    List<Class<?>> executor = Wrappers.loadable("org.postgresql.core.v3.QueryExecutorImpl");
    try {
      return executor.isEmpty()
          ? Optional.empty()
          : Optional.of(executor.getFirst().getDeclaredField("lockedFor"))
              .filter(Field::trySetAccessible);
    } catch (NoSuchFieldException otherDriver) {
      return Optional.empty();
    }
  }

  private static Optional<Method> method(String name, Class<?>... parameters) {
    try {
      return DRIVER.isEmpty()
          ? Optional.empty()
          : Optional.of(DRIVER.getFirst().getMethod(name, parameters));
    } catch (NoSuchMethodException oldDriver) {
      return Optional.empty();
    }
  }
}
