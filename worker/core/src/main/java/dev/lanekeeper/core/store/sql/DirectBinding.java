package dev.lanekeeper.core.store.sql;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.jdbi.v3.core.statement.ParsedParameters;
import org.jdbi.v3.core.statement.ParsedSql;
import org.jdbi.v3.core.statement.Query;
import org.jdbi.v3.core.statement.SqlParser;
import org.jdbi.v3.core.statement.SqlStatement;
import org.jdbi.v3.core.statement.StatementContext;
import org.jdbi.v3.core.statement.StatementCustomizer;
import org.jdbi.v3.core.statement.Update;

/**
 * Sets the parameters of a statement through JDBC. With many parameters, Jdbi's parser and its
 * search for argument types cost more than executing the statement. Stateless.
 */
final class DirectBinding {

  /** Sets all parameters of a statement. */
  interface Parameters {
    void setIn(PreparedStatement statement) throws SQLException;
  }

  private DirectBinding() {}

  /** Executes a statement whose parameters are question marks, and returns its number of rows. */
  static int execute(Update update, Parameters parameters) {
    return bind(update, parameters).execute();
  }

  /** Does the same for a query whose result is one number. No row counts as 0. */
  static int count(Query query, Parameters parameters) {
    return bind(query, parameters)
        .execute((statement, context) -> {
          try (context;
              ResultSet row = statement.get().getResultSet()) {
            return row.next() ? row.getInt(1) : 0;
          }
        });
  }

  private static <S extends SqlStatement<S>> S bind(S statement, Parameters parameters) {
    return statement
        .setSqlParser(new Verbatim())
        .addCustomizer(
            new StatementCustomizer() {
              @Override
              public void beforeExecution(PreparedStatement prepared, StatementContext context)
                  throws SQLException {
                parameters.setIn(prepared);
              }
            });
  }

  /** Passes a statement to the driver without looking for its parameters. */
  private static final class Verbatim implements SqlParser {
    @Override
    public ParsedSql parse(String sql, StatementContext context) {
      return ParsedSql.of(sql, ParsedParameters.positional(0));
    }

    @Override
    public String nameParameter(String name, StatementContext context) {
      throw new UnsupportedOperationException("named parameter " + name);
    }
  }
}
