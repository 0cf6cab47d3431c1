package dev.lanekeeper.core.process.transaction;

import dev.lanekeeper.common.Causes;
import dev.lanekeeper.common.jdbc.ApplicationSql;
import dev.lanekeeper.core.config.StoredAdvice;
import dev.lanekeeper.core.message.ErrorText;
import dev.lanekeeper.core.process.failure.UnusableTablesException;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jdbi.v3.core.statement.StatementException;
import org.jspecify.annotations.Nullable;

/**
 * Thrown if a handler has ended its transaction, or left it in a state in which it can only roll
 * back.
 */
public final class BrokenTransactionException extends RuntimeException {
  private static final long serialVersionUID = 1L;
  private static final String INVALID_TRANSACTION_TERMINATION = "2D000";
  private static final String INSUFFICIENT_PRIVILEGE = "42501";

  /**
   * The SQL state with which PostgreSQL rejects every statement after a failed one. The driver
   * attaches the original failure as the cause.
   */
  private static final String IN_FAILED_TRANSACTION = "25P02";

  /**
   * The advice by PostgreSQL's SQL state, if one of Lanekeeper's statements fails after the
   * handler. They run with the search path and in the role that the handler has left.
   */
  private static final Map<String, String> SESSION_ADVICE =
      Map.of(
          UnusableTablesException.UNDEFINED_TABLE,
          StoredAdvice.SEARCH_PATH.toString(),
          INSUFFICIENT_PRIVILEGE,
          "if the handler changes the role, make \"set local role none\" its last statement");

  /** The SQL states for the use of a closed connection: the standard's and H2's. Pools set none. */
  private static final Set<String> CLOSED_CONNECTION = Set.of("08003", "90007");

  private BrokenTransactionException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }

  static BrokenTransactionException ended() {
    return new BrokenTransactionException(
        "the transaction ended inside the handler: by a rollback, a commit, a stored procedure, a"
            + " change of the schema or a caught deadlock. To undo work, use a savepoint or throw"
            + " an exception",
        null);
  }

  static BrokenTransactionException openCopy() {
    return new BrokenTransactionException(
        "the handler returned during a COPY, so its work was rolled back. Call endCopy(), or read"
            + " until readFromCopy() returns null",
        null);
  }

  /** Returns the exception for a handler that caught the given SQL failure and continued. */
  static BrokenTransactionException after(SQLException failure) {
    String cause = ErrorText.brief(failure);
    return new BrokenTransactionException(
        INVALID_TRANSACTION_TERMINATION.equals(failure.getSQLState())
            ? cause
            : "the handler continued after a failed statement, so its work was rolled back: "
                + cause
                + ". Roll back to a savepoint after such a failure, or avoid it, for example with"
                + " \"on conflict\"",
        failure);
  }

  /**
   * Converts a failure that is only a symptom of a broken transaction into this exception. Returns
   * other failures unchanged.
   */
  static Exception explain(Exception failure) {
    for (Throwable cause : Causes.of(failure)) {
      Optional<String> advice = sessionAdvice(cause);
      if (advice.isPresent()) {
        return new BrokenTransactionException(
            ErrorText.brief(cause) + "; " + advice.get(), failure);
      }
      if (cause instanceof SQLException sql) {
        if (IN_FAILED_TRANSACTION.equals(sql.getSQLState())) {
          return after(sql.getCause() instanceof SQLException first ? first : sql);
        }
        if (INVALID_TRANSACTION_TERMINATION.equals(sql.getSQLState())) {
          return after(sql);
        }
      }
    }
    return failure;
  }

  /**
   * Returns the guard's refusal if a later failure only says that the handler's connection is
   * closed.
   */
  static Exception explainClosed(Exception failure, SQLException first) {
    boolean isClosed =
        Causes.of(failure).stream()
            .anyMatch(cause ->
                cause instanceof SQLException sql
                    && (sql.getSQLState() == null
                        || CLOSED_CONNECTION.contains(sql.getSQLState())));
    return isClosed && INVALID_TRANSACTION_TERMINATION.equals(first.getSQLState())
        ? after(first)
        : failure;
  }

  private static Optional<String> sessionAdvice(Throwable failure) {
    return failure instanceof StatementException statement
            && ApplicationSql.isFromLanekeeper(statement)
            && statement.getCause() instanceof SQLException sql
        ? Optional.ofNullable(sql.getSQLState()).map(SESSION_ADVICE::get)
        : Optional.empty();
  }
}
