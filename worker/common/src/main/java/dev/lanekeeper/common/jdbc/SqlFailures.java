package dev.lanekeeper.common.jdbc;

import dev.lanekeeper.common.Causes;
import dev.lanekeeper.common.settings.ConnectionAdvice;
import dev.lanekeeper.common.settings.Passwords;
import java.io.IOException;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jdbi.v3.core.JdbiException;
import org.jspecify.annotations.Nullable;

/** Interprets the exceptions of drivers and pools. Stateless. */
public final class SqlFailures {
  private static final String CONSTRAINT_VIOLATION_CLASS = "23";
  private static final String INVALID_AUTHORIZATION_CLASS = "28";

  /** MariaDB's driver has lost its session, and has opened another through a failover URL. */
  private static final String DRIVER_HAS_RECONNECTED = "25S03";

  /** PostgreSQL's crash_shutdown and cannot_connect_now. */
  private static final Set<String> SHUTDOWN_STATES = Set.of("57P02", "57P03");

  /** MariaDB's ER_CONNECTION_KILLED, and H2's broken connection and closed database. */
  private static final Set<Integer> SHUTDOWN_CODES = Set.of(1927, 90067, 90098, 90121);

  private static final String TOO_MANY_CONNECTIONS = "53300";

  /** PgBouncer gives all its errors the same state, so only the text tells them apart. */
  private static final String POOLER_LIMIT = "no more connections allowed";

  private static final String POOLER_WRONG_PASSWORD = "authentication failed";

  /** MariaDB's ER_CON_COUNT_ERROR, ER_TOO_MANY_USER_CONNECTIONS and ER_USER_LIMIT_REACHED. */
  private static final Set<Integer> CONNECTION_LIMIT_CODES = Set.of(1040, 1203, 1226);

  private SqlFailures() {}

  /** Runs inserts and returns their result, or false if they violate a constraint. */
  public static boolean unlessDuplicate(BooleanSupplier inserts) {
    try {
      return inserts.getAsBoolean();
    } catch (JdbiException failure) {
      if (failure.getCause() instanceof SQLException sql && violatesConstraint(sql)) {
        return false;
      }
      throw failure;
    }
  }

  /** Returns whether a statement has violated a constraint, such as a unique key. */
  public static boolean violatesConstraint(SQLException failure) {
    return String.valueOf(failure.getSQLState()).startsWith(CONSTRAINT_VIOLATION_CLASS);
  }

  /**
   * Returns the server's or the network's error message, which the pool wraps in a generic timeout
   * exception. Returns empty if the failure did not come from a database. Adds the fix if the
   * server has reached a limit on connections.
   */
  public static Optional<String> reason(Throwable failure) {
    Optional<String> reason = Optional.empty();
    for (Throwable cause : Causes.of(failure)) {
      String message = cause.getMessage();
      if (message != null && cause instanceof SQLException sql) {
        reason = Optional.of(firstLine(message) + advice(sql));
      } else if (message != null && cause instanceof IOException && reason.isPresent()) {
        return reason.map(text -> text.replaceFirst("\\.$", "") + ": " + firstLine(message));
      }
    }
    return reason;
  }

  private static String advice(SQLException failure) {
    return isConnectionLimit(failure) ? ConnectionAdvice.LOWER_POOL_SIZE.toString() : "";
  }

  /** Returns whether the server has refused a login for a reason that spares open connections. */
  public static boolean isRefusedLogin(SQLException failure) {
    return isConnectionLimit(failure) || isWrongCredentials(failure);
  }

  /** Returns whether the server has refused the user or the password. */
  public static boolean isWrongCredentials(SQLException failure) {
    return String.valueOf(failure.getSQLState()).startsWith(INVALID_AUTHORIZATION_CLASS)
        || String.valueOf(failure.getMessage()).contains(POOLER_WRONG_PASSWORD);
  }

  /** Returns whether the server has refused a login because it has too many connections. */
  public static boolean isConnectionLimit(SQLException failure) {
    return TOO_MANY_CONNECTIONS.equals(failure.getSQLState())
        || CONNECTION_LIMIT_CODES.contains(failure.getErrorCode())
        || String.valueOf(failure.getMessage()).contains(POOLER_LIMIT);
  }

  /**
   * Returns the first line of an error message. Passwords are masked, because drivers include the
   * URL in their messages.
   */
  public static String firstLine(@Nullable String reason) {
    return reason == null
        ? "no reason given"
        : Passwords.masked(reason.lines().findFirst().orElse(reason));
  }

  /**
   * Converts a failure to obtain a connection into the {@link SQLTransientConnectionException} that
   * HikariCP would throw; other pools throw less specific exceptions. The worker never counts this
   * type as a failed attempt of a message. As with HikariCP, the result lacks a cause only if the
   * pool is exhausted.
   */
  public static SQLException noConnection(Exception failure) {
    for (Throwable cause : Causes.of(failure)) {
      if (cause instanceof SQLException same && isMissingConnection(same)) {
        return same;
      }
      if (cause instanceof SQLException sql) {
        return new SQLTransientConnectionException(
            sql.getMessage(), sql.getSQLState(), sql.getSQLState() == null ? sql.getCause() : sql);
      }
    }
    return new SQLTransientConnectionException(failure.getMessage(), failure);
  }

  /**
   * Returns whether a pool could not provide a connection. If it could not connect, its exception
   * has the driver's as its cause, and repeats that SQL state. MariaDB's driver uses the same type
   * for errors of statements, but with a state and without a cause.
   */
  public static boolean isMissingConnection(SQLException failure) {
    return failure instanceof SQLTransientConnectionException
        && (failure.getSQLState() == null || failure.getCause() != null);
  }

  /**
   * Returns whether the database cannot be reached, has crashed, or is shutting down or starting.
   */
  public static boolean isUnavailable(Throwable failure) {
    return isConnectionFailure(failure)
        || Causes.of(failure).stream()
            .anyMatch(cause ->
                cause instanceof SQLException sql
                    && (isMissingConnection(sql)
                        || SHUTDOWN_STATES.contains(String.valueOf(sql.getSQLState()))
                        || SHUTDOWN_CODES.contains(sql.getErrorCode())));
  }

  /** Returns whether a connection failed, or PostgreSQL terminated its session. */
  public static boolean isConnectionFailure(Throwable failure) {
    return Causes.of(failure).stream()
        .filter(SQLException.class::isInstance)
        .map(sql -> String.valueOf(((SQLException) sql).getSQLState()))
        .anyMatch(state ->
            state.startsWith("08")
                || state.equals("57P01")
                || state.equals(DRIVER_HAS_RECONNECTED));
  }

  /** Returns whether the driver has replaced a lost session, so that its connection works again. */
  public static boolean hasDriverReconnected(Throwable failure) {
    return Causes.of(failure).stream()
        .anyMatch(cause ->
            cause instanceof SQLException sql && DRIVER_HAS_RECONNECTED.equals(sql.getSQLState()));
  }

  /**
   * Returns whether a connection to PostgreSQL still refers to a type that was dropped. The server
   * does not translate this error, and has no state for it but {@code internal_error}.
   */
  public static boolean isStaleType(Throwable failure) {
    return Causes.of(failure).stream()
        .anyMatch(cause ->
            cause instanceof SQLException sql
                && "XX000".equals(sql.getSQLState())
                && String.valueOf(sql.getMessage()).contains("cache lookup failed for type"));
  }

  /**
   * Returns whether a pool timed out because all its connections were in use. HikariCP throws the
   * same exception if it cannot connect, but then with a cause.
   */
  public static boolean isExhaustedPool(Throwable failure) {
    return Causes.of(failure).stream()
        .anyMatch(cause ->
            cause instanceof SQLTransientConnectionException sql
                && sql.getSQLState() == null
                && sql.getCause() == null);
  }
}
