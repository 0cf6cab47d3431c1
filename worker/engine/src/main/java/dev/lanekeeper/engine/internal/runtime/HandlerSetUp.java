package dev.lanekeeper.engine.internal.runtime;

import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.common.ExitCode;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.jdbc.PlainStatements;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.common.jdbc.SqlFailures;
import dev.lanekeeper.engine.internal.store.sql.Dialect;
import java.sql.SQLException;
import java.util.Optional;
import org.jdbi.v3.core.Jdbi;

/** Runs a handler's {@linkplain MessageHandler#setUpStatements set-up statements}. Stateless. */
final class HandlerSetUp {
  private HandlerSetUp() {}

  /**
   * Runs each statement in its own transaction.
   *
   * @throws ProgramException if one fails
   */
  static void run(SqlDatabase database, MessageHandler handler) {
    Jdbi jdbi = database.jdbi();
    for (String sql : handler.setUpStatements()) {
      // On PostgreSQL, "if not exists" fails once if another worker is creating the same table.
      Optional<SQLException> failure = execute(jdbi, sql).flatMap(first -> execute(jdbi, sql));
      if (failure.isPresent()) {
        throw refusal(Dialect.of(database.product()), sql, failure.get());
      }
    }
  }

  private static Optional<SQLException> execute(Jdbi jdbi, String sql) {
    try {
      jdbi.useTransaction(handle -> PlainStatements.execute(handle.getConnection(), sql));
      return Optional.empty();
    } catch (SQLException failure) {
      return Optional.of(failure);
    }
  }

  private static ProgramException refusal(Dialect dialect, String sql, SQLException failure) {
    boolean canPass =
        SqlFailures.isUnavailable(failure) || dialect.environmentFailure(failure).isPresent();
    return new ProgramException(
        canPass ? ExitCode.UNAVAILABLE : ExitCode.CONFIGURATION,
        "the handler's set-up failed at \""
            + sql.strip().lines().findFirst().orElse("")
            + "\": "
            + SqlFailures.firstLine(failure.getMessage()),
        failure);
  }
}
