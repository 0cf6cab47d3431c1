package dev.lanekeeper.core.store.sql;

import static java.util.stream.Collectors.joining;

import dev.lanekeeper.common.jdbc.SqlFailures;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.SqlStatements;
import org.jdbi.v3.core.statement.Update;

/**
 * Writes any number of rows. PostgreSQL gets an array for each column, so its one statement is
 * always the same; the other databases get {@linkplain StatementSizes#parts lists of rows}.
 * Thread-safe.
 */
public final class RowSet<T> {

  /**
   * The result of an insert.
   *
   * @param count the number of new rows
   * @param rest the rows that were left out because one of them exists. PostgreSQL skips only those
   *     that exist, and leaves no rest
   */
  public record Inserted<T>(int count, List<T> rest) {}

  private final String table;
  private final List<Column<T>> columns;
  private final Map<String, String> constants;

  /** PostgreSQL's statements, by their templates. */
  private final Map<String, String> withArrays = new ConcurrentHashMap<>();

  /**
   * @param constants the SQL expressions of the columns that are equal in all rows
   */
  public RowSet(String table, List<Column<T>> columns, Map<String, String> constants) {
    this.table = table;
    this.columns = columns;
    this.constants = constants;
  }

  public List<Column<T>> columns() {
    return columns;
  }

  /** Inserts rows in their order. */
  public Inserted<T> insert(Handle handle, Dialect dialect, List<T> rows) {
    String insert = "insert into %s (%s) %s";
    if (dialect.bindsArrays()) {
      return new Inserted<>(
          executeWithArrays(handle, dialect, rows, insert + " on conflict do nothing"), List.of());
    }
    int count = 0;
    for (List<T> part : StatementSizes.parts(rows)) {
      if (!SqlFailures.unlessDuplicate(
          () -> executeWithRows(handle, dialect, part, insert) == part.size())) {
        break;
      }
      count += part.size();
    }
    return new Inserted<>(count, rows.subList(count, rows.size()));
  }

  /**
   * Overwrites some columns of rows that exist and are locked. An upsert finds each row by its key,
   * whereas an update with a join may scan the table.
   */
  public void update(
      Handle handle, Dialect dialect, List<T> rows, List<String> key, List<String> changed) {
    String upsert = dialect.upsert(key, changed);
    if (dialect.bindsArrays()) {
      executeWithArrays(handle, dialect, rows, upsert);
    } else {
      StatementSizes.parts(rows).forEach(part -> executeWithRows(handle, dialect, part, upsert));
    }
  }

  private int executeWithArrays(Handle handle, Dialect dialect, List<T> rows, String template) {
    if (rows.isEmpty()) {
      return 0;
    }
    return DirectBinding.execute(
        handle.createUpdate(withArrays(dialect, template)), arrays(columns, rows));
  }

  /**
   * Runs a statement on PostgreSQL that inserts rows, and returns the one number that it selects.
   *
   * @param template has a {@code %s} each for the table, the list of all columns and the rows
   * @param further the values of the array parameter that follows the rows
   */
  public int insertAndCount(
      Handle handle, Dialect dialect, List<T> rows, String template, Column<T> further) {
    List<Column<T>> parameters = Stream.concat(columns.stream(), Stream.of(further)).toList();
    return DirectBinding.count(
        handle.createQuery(withArrays(dialect, template)), arrays(parameters, rows));
  }

  private String withArrays(Dialect dialect, String template) {
    return withArrays.computeIfAbsent(template, _ -> sql(template, unnest(dialect)));
  }

  private DirectBinding.Parameters arrays(List<Column<T>> parameters, List<T> rows) {
    return statement -> {
      for (int i = 0; i < parameters.size(); i++) {
        parameters.get(i).setArray(statement, i + 1, rows);
      }
    };
  }

  private String unnest(Dialect dialect) {
    // Older versions of Druid cannot parse unnest as a table with named columns.
    String arrays =
        columns.stream()
            .map(column -> column.unnest("?") + " as " + column.name())
            .collect(joining(", "));
    return "select " + values(dialect, Column::name) + " from (select " + arrays + ") given";
  }

  /** Translates only one row, however many there are. */
  private int executeWithRows(Handle handle, Dialect dialect, List<T> rows, String template) {
    Update update = handle.createUpdate(sql(template, "values <rows>"));
    String oneRow =
        update
            .getConfig(SqlStatements.class)
            .getTemplateEngine()
            .render("(" + values(dialect, _ -> "?") + ")", update.getContext());
    update.define("rows", String.join(", ", Collections.nCopies(rows.size(), oneRow)));
    return DirectBinding.execute(
        update,
        statement -> {
          int position = 1;
          for (T row : rows) {
            for (Column<T> column : columns) {
              column.set(statement, position++, row);
            }
          }
        });
  }

  private String sql(String template, String source) {
    String names =
        Stream.concat(columns.stream().map(Column::name), constants.keySet().stream())
            .collect(joining(", "));
    return String.format(Locale.ROOT, template, table, names, source);
  }

  /** Returns the SQL expressions of one row. */
  private String values(Dialect dialect, Function<Column<T>, String> given) {
    Stream<String> variables =
        columns.stream()
            .map(column ->
                column.kind() == Column.Kind.SECONDS_AGO
                    ? dialect.secondsAgo(given.apply(column))
                    : given.apply(column));
    return Stream.concat(variables, constants.values().stream()).collect(joining(", "));
  }
}
