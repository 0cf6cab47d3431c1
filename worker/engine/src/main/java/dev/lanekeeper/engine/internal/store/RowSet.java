package dev.lanekeeper.engine.internal.store;

import static java.util.stream.Collectors.joining;

import dev.lanekeeper.common.jdbc.SqlFailures;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.ParsedParameters;
import org.jdbi.v3.core.statement.ParsedSql;
import org.jdbi.v3.core.statement.SqlParser;
import org.jdbi.v3.core.statement.SqlStatements;
import org.jdbi.v3.core.statement.StatementContext;
import org.jdbi.v3.core.statement.StatementCustomizer;
import org.jdbi.v3.core.statement.Update;

/**
 * Writes any number of rows with one statement. PostgreSQL gets an array for each column, so its
 * statement is always the same; the other databases get a list of rows. Immutable.
 *
 * @param constants the SQL expressions of the columns that are equal in all rows
 */
record RowSet<T>(String table, List<Column<T>> columns, Map<String, String> constants) {

  /**
   * Returns how many rows it has inserted. If one exists, PostgreSQL inserts the others, and other
   * databases none.
   */
  int insert(Handle handle, Dialect dialect, List<T> rows) {
    String insert = "insert into %s (%s) %s";
    if (rows.isEmpty()) {
      return 0;
    }
    if (dialect.bindsArrays()) {
      return execute(handle, dialect, rows, insert + " on conflict do nothing");
    }
    return SqlFailures.unlessDuplicate(() -> execute(handle, dialect, rows, insert) == rows.size())
        ? rows.size()
        : 0;
  }

  /**
   * Overwrites some columns of rows that exist and are locked. An upsert finds each row by its key,
   * whereas an update with a join may scan the table.
   */
  void update(
      Handle handle, Dialect dialect, List<T> rows, List<String> key, List<String> changed) {
    if (!rows.isEmpty()) {
      execute(handle, dialect, rows, dialect.upsert(key, changed));
    }
  }

  private int execute(Handle handle, Dialect dialect, List<T> rows, String template) {
    List<String> names = new ArrayList<>(columns.stream().map(Column::name).toList());
    names.addAll(constants.keySet());
    Function<String, Update> statement =
        source ->
            handle.createUpdate(
                String.format(Locale.ROOT, template, table, String.join(", ", names), source));
    return dialect.bindsArrays()
        ? executeWithArrays(statement, dialect, rows)
        : executeWithRows(statement, dialect, rows);
  }

  private int executeWithArrays(Function<String, Update> from, Dialect dialect, List<T> rows) {
    Update statement =
        from.apply(
            String.format(
                Locale.ROOT,
                "select %s from unnest(%s) as given(%s)",
                values(dialect, Column::name),
                String.join(", ", Collections.nCopies(columns.size(), "?")),
                columns.stream().map(Column::name).collect(joining(", "))));
    for (int i = 0; i < columns.size(); i++) {
      statement.bind(i, columns.get(i).array(rows));
    }
    return statement.execute();
  }

  /**
   * Translates only one row, and bypasses Jdbi's parser and its binding. With thousands of
   * parameters, they would cost more than executing the statement.
   */
  private int executeWithRows(Function<String, Update> from, Dialect dialect, List<T> rows) {
    Update statement = from.apply("values <rows>");
    String row =
        statement
            .getConfig(SqlStatements.class)
            .getTemplateEngine()
            .render("(" + values(dialect, column -> "?") + ")", statement.getContext());
    statement.define("rows", String.join(", ", Collections.nCopies(rows.size(), row)));
    return statement.setSqlParser(new Verbatim()).addCustomizer(binding(rows)).execute();
  }

  private StatementCustomizer binding(List<T> rows) {
    return new StatementCustomizer() {
      @Override
      public void beforeExecution(PreparedStatement statement, StatementContext context)
          throws SQLException {
        int position = 1;
        for (T row : rows) {
          for (Column<T> column : columns) {
            column.set(statement, position++, row);
          }
        }
      }
    };
  }

  /** Returns the SQL expressions of one row. */
  private String values(Dialect dialect, Function<Column<T>, String> given) {
    Stream<String> variables =
        columns.stream()
            .map(
                column ->
                    column.kind() == Column.Kind.SECONDS_AGO
                        ? dialect.secondsAgo(given.apply(column))
                        : given.apply(column));
    return Stream.concat(variables, constants.values().stream()).collect(joining(", "));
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
