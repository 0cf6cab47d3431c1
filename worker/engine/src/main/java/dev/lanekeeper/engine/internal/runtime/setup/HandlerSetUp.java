package dev.lanekeeper.engine.internal.runtime.setup;

import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.common.jdbc.SqlFailures;
import dev.lanekeeper.common.settings.Passwords;
import dev.lanekeeper.core.process.failure.FailureClassifier;
import dev.lanekeeper.core.store.sql.Dialect;
import dev.lanekeeper.core.store.sql.EnvironmentFailure;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jdbi.v3.core.Handle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a handler's {@linkplain MessageHandler#setUpStatements set-up statements}. They run at each
 * start, so that a dropped table comes back. But a statement that has succeeded before is left out
 * if its table is in use. Thread-safe.
 */
public record HandlerSetUp(SqlDatabase database, String consumerGroup) {
  private static final Logger log = LoggerFactory.getLogger(HandlerSetUp.class);

  /**
   * Runs each statement in its own transaction.
   *
   * @throws ProgramException if one fails, or creates a table that Lanekeeper needs
   */
  public void run(MessageHandler handler) {
    List<SetUpStatement> statements =
        handler.setUpStatements().stream().map(SetUpStatement::new).toList();
    if (statements.isEmpty()) {
      return;
    }
    statements.forEach(this::requireFreeNames);
    SetUpHistory history = new SetUpHistory(database.jdbi(), consumerGroup);
    Predicate<SetUpStatement> hasSucceeded = history.read();
    int done = 0;
    while (done < statements.size()) {
      // "drop trigger" and the "create trigger" after it must both run, or both be left out.
      int end = statements.get(done).removes() ? statements.size() : done + 1;
      List<SetUpStatement> unit = statements.subList(done, end);
      boolean isRepeat = unit.stream().allMatch(hasSucceeded);
      if (execute(unit.get(0), isRepeat)) {
        if (!isRepeat || unit.size() > 1) {
          history.write(statements.subList(0, done)); // The start may still fail halfway.
        }
        unit.stream().skip(1).forEach(statement -> execute(statement, false));
      }
      done = end;
    }
    history.write(statements);
  }

  private void requireFreeNames(SetUpStatement statement) {
    for (SetUpStatement.TableName table : statement.createdTables()) {
      try {
        if (database.jdbi().inTransaction(handle -> session(handle).isReserved(table))) {
          throw new ProgramException(
              ErrorCategory.CONFIGURATION,
              "the handler's set-up creates the table "
                  + table.name()
                  + ", and Lanekeeper needs this name in the same schema; rename the handler's table");
        }
      } catch (SQLException failure) {
        throw refusal(statement, failure);
      }
    }
  }

  /** Returns false if the statement is a repeat, and was left out. */
  private boolean execute(SetUpStatement statement, boolean isRepeat) {
    // On PostgreSQL, "if not exists" fails once if another worker is creating the same table.
    Optional<SQLException> failure =
        attempt(statement, isRepeat)
            .flatMap(
                first ->
                    isRepeat && isLocked(first)
                        ? Optional.of(first)
                        : attempt(statement, isRepeat));
    if (failure.isEmpty()) {
      return true;
    }
    if (!isRepeat || !isLocked(failure.get())) {
      throw refusal(statement, failure.get());
    }
    log.info(
        "a set-up statement that has succeeded before is left out, because its table is in use: {}",
        Passwords.masked(statement.firstLine()));
    return false;
  }

  private Optional<SQLException> attempt(SetUpStatement statement, boolean isRepeat) {
    try {
      database
          .jdbi()
          .useTransaction(
              handle -> {
                SetUpSession session = session(handle);
                Optional<SetUpStatement.Index> index = statement.createdIndex();
                if (index.isPresent() && session.exists(index.get())) {
                  return; // The database would lock the table before it looks for the index.
                }
                if (isRepeat) {
                  session.executeWithoutWaiting(statement.sql());
                } else {
                  session.execute(statement.sql());
                }
              });
      return Optional.empty();
    } catch (SQLException failure) {
      return Optional.of(failure);
    }
  }

  private SetUpSession session(Handle handle) {
    return new SetUpSession(database, handle.getConnection());
  }

  private static boolean isLocked(SQLException failure) {
    return new FailureClassifier().isCausedBy(EnvironmentFailure.CONTENTION, failure);
  }

  private ProgramException refusal(SetUpStatement statement, SQLException failure) {
    boolean canPass =
        SqlFailures.isUnavailable(failure)
            || Dialect.of(database.product()).environmentFailure(failure).isPresent();
    return new ProgramException(
        canPass ? ErrorCategory.UNAVAILABLE : ErrorCategory.CONFIGURATION,
        "the handler's set-up failed at \""
            + statement.firstLine()
            + "\": "
            + SqlFailures.firstLine(failure.getMessage()),
        failure);
  }
}
