package dev.lanekeeper.engine.internal.store;

import dev.lanekeeper.common.jdbc.SqlFailures;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.Update;

/**
 * Writes any number of rows with one statement. PostgreSQL gets an array for each column, so its
 * statement is always the same; the other databases get a list of rows. Immutable.
 *
 * @param constants the SQL expressions of the columns that are equal in all rows
 */
record RowSet<T>(String table, List<Column<T>> columns, Map<String, String> constants) {

  /** Inserts the rows. Returns false if one exists, in which case the caller must roll back. */
  boolean insert(Handle handle, Dialect dialect, List<T> rows) {
    String ifAbsent = dialect.bindsArrays() ? " on conflict do nothing" : "";
    return rows.isEmpty()
        || SqlFailures.unlessDuplicate(
            () ->
                execute(handle, dialect, rows, "insert into %s (%s) %s" + ifAbsent) == rows.size());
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
    Update statement = handle.createUpdate(sql(dialect, template, rows.size()));
    int position = 0;
    if (dialect.bindsArrays()) {
      for (Column<T> column : columns) {
        statement.bind(position++, column.array(rows));
      }
    } else {
      for (T row : rows) {
        for (Column<T> column : columns) {
          statement.bind(position++, column.argument(row));
        }
      }
    }
    return statement.execute();
  }

  private String sql(Dialect dialect, String template, int rows) {
    List<String> given = columns.stream().map(Column::name).toList();
    List<String> names = new ArrayList<>(given);
    List<String> values = new ArrayList<>();
    for (Column<T> column : columns) {
      String value = dialect.bindsArrays() ? column.name() : "?";
      values.add(column.kind() == Column.Kind.SECONDS_AGO ? dialect.secondsAgo(value) : value);
    }
    names.addAll(constants.keySet());
    values.addAll(constants.values());
    String source =
        dialect.bindsArrays()
            ? String.format(
                Locale.ROOT,
                "select %s from unnest(%s) as given(%s)",
                String.join(", ", values),
                String.join(", ", Collections.nCopies(given.size(), "?")),
                String.join(", ", given))
            : "values "
                + String.join(
                    ", ", Collections.nCopies(rows, "(" + String.join(", ", values) + ")"));
    return String.format(Locale.ROOT, template, table, String.join(", ", names), source);
  }
}
