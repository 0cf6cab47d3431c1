package dev.lanekeeper.core.store.sql;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;

/**
 * A statement whose named parameters are columns of one row. The names are resolved only once.
 * Immutable.
 */
public final class RowStatement<T> {

  private static final Pattern PARAMETER = Pattern.compile(":(\\w+)");

  private final String sql;
  private final List<Column<T>> parameters;

  public RowStatement(String named, List<Column<T>> columns) {
    Map<String, Column<T>> byName =
        columns.stream().collect(Collectors.toMap(Column::name, column -> column));
    this.parameters =
        PARAMETER
            .matcher(named)
            .results()
            .map(name -> requireNonNull(byName.get(name.group(1)), name.group()))
            .toList();
    this.sql = PARAMETER.matcher(named).replaceAll("?");
  }

  /** Runs the statement, and returns the one number that it selects, or 0 without a row. */
  public int count(Handle handle, T row) {
    return DirectBinding.count(
        handle.createQuery(sql),
        statement -> {
          for (int i = 0; i < parameters.size(); i++) {
            parameters.get(i).set(statement, i + 1, row);
          }
        });
  }
}
