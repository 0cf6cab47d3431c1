package dev.lanekeeper.core.process.failure;

import dev.lanekeeper.api.EnvironmentException;
import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.api.TryAgainException;
import dev.lanekeeper.api.internal.UnexpectedBodyException;
import dev.lanekeeper.common.Causes;
import dev.lanekeeper.common.jdbc.SqlFailures;
import dev.lanekeeper.core.store.sql.Dialect;
import dev.lanekeeper.core.store.sql.EnvironmentFailure;
import java.sql.SQLException;
import java.sql.SQLRecoverableException;
import java.sql.SQLTransientException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides whether the message or the environment caused a failure (worker/design.md, "Failures").
 * It knows the standard SQL states, and asks each {@link Dialect} for other codes. Stateless and
 * thread-safe.
 */
public final class FailureClassifier {

  /** What a failure means for the message. */
  public enum Kind {
    /** The message is not the cause, so the attempt does not count toward its limit. */
    ENVIRONMENT,
    /** The message can never succeed. */
    REJECTED,
    /** The attempt counts toward the message's limit. */
    FAILED
  }

  /** The standard SQL state classes of connection errors and rollbacks. */
  private static final Set<String> ENVIRONMENT_CLASSES = Set.of("08", "40");

  /** The SQL state class of deadlocks and serialization failures. */
  private static final String ROLLBACK_CLASS = "40";

  /** The error code of MariaDB and MySQL for a routine's own signal, which can have any state. */
  private static final int SIGNAL_EXCEPTION = 1644;

  private final List<Dialect> dialects = Dialect.all();

  /**
   * Returns whether the failure means that no message can be processed. Lock contention, an
   * exhausted pool, a group at its limit of held messages, a timeout and a retry delay that a
   * service requested are not outages.
   */
  public boolean isOutage(Throwable failure) {
    for (Throwable cause : Causes.of(failure)) {
      if (cause instanceof RejectedMessageException
          || cause instanceof GroupFullException
          || cause instanceof LostConnectionException) {
        return false;
      }
      if (cause instanceof UnusableTablesException) {
        return true;
      }
      if (cause instanceof TryAgainException again) {
        return again instanceof EnvironmentException && again.delay().isEmpty();
      }
      if (cause instanceof SQLException sql && isEnvironment(sql)) {
        String state = sql.getSQLState();
        return state == null
            ? !SqlFailures.isExhaustedPool(sql) && environmentFailure(sql).isEmpty()
            : !state.startsWith(ROLLBACK_CLASS)
                && environmentFailure(sql)
                    .filter(reason -> reason != EnvironmentFailure.UNAVAILABLE)
                    .isEmpty();
      }
    }
    return false;
  }

  /**
   * Returns whether the failure is an outage that the handler has reported for one of its services.
   */
  public boolean isServiceOutage(Throwable failure) {
    return isOutage(failure)
        && Causes.of(failure).stream().anyMatch(EnvironmentException.class::isInstance);
  }

  /** Classifies the failure of an attempt. */
  public Kind classify(Throwable failure) {
    for (Throwable cause : Causes.of(failure)) {
      if (cause instanceof RejectedMessageException) {
        return Kind.REJECTED;
      }
      if (cause instanceof TryAgainException again) {
        return again instanceof EnvironmentException ? Kind.ENVIRONMENT : Kind.FAILED;
      }
      if (cause instanceof GroupFullException
          || cause instanceof UnusableTablesException
          || cause instanceof LostConnectionException
          || (cause instanceof SQLException sql && isEnvironment(sql))) {
        return Kind.ENVIRONMENT;
      }
    }
    return Kind.FAILED;
  }

  /**
   * Returns whether the handler has decided to reject the message, rather than failed to read or
   * apply it.
   */
  public boolean isDeliberateRejection(Throwable failure) {
    return Causes.of(failure).stream()
        .filter(RejectedMessageException.class::isInstance)
        .limit(1)
        .anyMatch(rejection -> !(rejection instanceof UnexpectedBodyException));
  }

  /** Returns whether the message is rejected because the handler could not read its body. */
  public boolean isUnexpectedBody(Throwable failure) {
    return classify(failure) == Kind.REJECTED && !isDeliberateRejection(failure);
  }

  /** Returns the retry delay that the handler requested, if any. */
  public Optional<Duration> requestedDelay(Throwable failure) {
    for (Throwable cause : Causes.of(failure)) {
      if (cause instanceof TryAgainException again) {
        return again.delay();
      }
    }
    return Optional.empty();
  }

  /**
   * Returns whether the database ended the attempt by a timeout or by closing its connection. This
   * is a failure of the environment, unless it keeps happening to the same message.
   */
  public boolean isTimeoutOrLostConnection(Throwable failure) {
    return failure instanceof LostConnectionException
        || isCausedBy(EnvironmentFailure.TIMEOUT, failure);
  }

  /**
   * Returns whether another transaction was in the way: a deadlock, a lock timeout or an altered
   * table.
   */
  public boolean isCausedByOtherTransaction(Throwable failure) {
    return isCausedBy(EnvironmentFailure.CONTENTION, failure)
        || isCausedBy(EnvironmentFailure.TABLE_CHANGED, failure)
        || sqlCauses(failure)
            .anyMatch(sql -> String.valueOf(sql.getSQLState()).startsWith(ROLLBACK_CLASS));
  }

  public boolean isCausedBy(EnvironmentFailure kind, Throwable failure) {
    return sqlCauses(failure).anyMatch(sql -> environmentFailure(sql).equals(Optional.of(kind)));
  }

  /** Returns whether a connection failed, or PostgreSQL terminated its session. */
  public boolean isConnectionFailure(Throwable failure) {
    return SqlFailures.isConnectionFailure(failure);
  }

  /**
   * Returns whether a statement exceeded {@code max_allowed_packet}. Checks the error text, because
   * the drivers have no common error code for this.
   */
  public boolean isPacketTooLarge(Throwable failure) {
    return sqlCauses(failure)
        .anyMatch(sql -> String.valueOf(sql.getMessage()).contains("max_allowed_packet"));
  }

  private static Stream<SQLException> sqlCauses(Throwable failure) {
    return Causes.of(failure).stream()
        .filter(SQLException.class::isInstance)
        .map(SQLException.class::cast);
  }

  /**
   * Decides by the SQL state and the error code. The exception's type only counts if they do not
   * come from a statement, because MariaDB's driver calls every state that it does not know
   * transient.
   */
  private boolean isEnvironment(SQLException failure) {
    if (environmentFailure(failure).isPresent() || SqlFailures.isMissingConnection(failure)) {
      return true;
    }
    String state = failure.getSQLState();
    if (state == null) {
      return failure instanceof SQLTransientException || failure instanceof SQLRecoverableException;
    }
    return failure.getErrorCode() != SIGNAL_EXCEPTION
        && (ENVIRONMENT_CLASSES.stream().anyMatch(state::startsWith)
            || SqlFailures.hasDriverReconnected(failure));
  }

  /** Asks all dialects, which is safe because their error codes do not conflict. */
  private Optional<EnvironmentFailure> environmentFailure(SQLException failure) {
    return dialects.stream()
        .flatMap(dialect -> dialect.environmentFailure(failure).stream())
        .findFirst();
  }
}
