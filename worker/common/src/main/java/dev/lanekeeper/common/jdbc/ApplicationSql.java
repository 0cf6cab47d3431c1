package dev.lanekeeper.common.jdbc;

import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.SqlStatements;
import org.jdbi.v3.core.statement.StatementContext;
import org.jdbi.v3.core.statement.StatementException;
import org.jdbi.v3.core.statement.TemplateEngine;

/** Separates an application's statements from Lanekeeper's on the same Jdbi handle. Stateless. */
public final class ApplicationSql {
  private ApplicationSql() {}

  /** Code of the application, such as a handler. */
  public interface Work<T, X extends Exception> {
    T run() throws X;
  }

  /**
   * Runs application code without the SQL translation and UTC conversion that apply to Lanekeeper's
   * own statements. Switching these two features off needs no database round trip.
   */
  public static <T, X extends Exception> T run(Handle handle, Work<T, X> work) throws X {
    SqlStatements statements = handle.getConfig(SqlStatements.class);
    TemplateEngine before = statements.getTemplateEngine();
    statements.setTemplateEngine(StatementTranslator.JDBI_DEFAULT);
    try {
      return work.run();
    } finally {
      statements.setTemplateEngine(before);
    }
  }

  /** Returns whether a failed statement is one of Lanekeeper's own. */
  public static boolean isFromLanekeeper(StatementException failure) {
    StatementContext context = failure.getStatementContext();
    return context != null
        && context.getConfig(SqlStatements.class).getTemplateEngine()
            instanceof StatementTranslator;
  }
}
