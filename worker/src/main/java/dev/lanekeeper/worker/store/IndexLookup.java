package dev.lanekeeper.worker.store;

import dev.lanekeeper.common.jdbc.IndexScans;
import java.util.Locale;

/**
 * Writes the SQL that looks up rows of the consumer group for each row of an outer query.
 * Immutable.
 *
 * <p>If its statistics miss the consumer group, a planner may take any index that begins with it,
 * and read all its rows each time. MariaDB gets a hint. PostgreSQL gets an order that only the
 * right index has, which needs {@link IndexScans}.
 *
 * @param index the name of the index on MariaDB
 * @param condition compares the other columns; {@code ~} stands for the alias
 * @param column the last column of the index
 * @param value the SQL expression for that column
 */
record IndexLookup(String table, String index, String condition, String column, String value) {
  /** Returns a left join. */
  String leftJoin(String alias, boolean isPostgres) {
    String sql =
        isPostgres
            ? "left join lateral " + inOrder() + " on true"
            : "left join " + withHint() + " on " + where("= " + value);
    return sql.replace("~", alias);
  }

  /** Returns the text after the {@code from} of a subquery. */
  String from(String alias, boolean isPostgres) {
    return (isPostgres ? inOrder() : withHint() + " where " + where("= " + value))
        .replace("~", alias);
  }

  private String withHint() {
    return table + " ~ force index (" + index + ")";
  }

  /** After a comparison with {@code =}, the planner would drop the order. */
  private String inOrder() {
    String range = where("between " + value + " and " + value);
    return String.format(
        Locale.ROOT, "(select * from %s ~ where %s order by ~.%s) ~", table, range, column);
  }

  private String where(String comparison) {
    return "~.consumer_group = :consumer_group and "
        + condition
        + " and ~."
        + column
        + " "
        + comparison;
  }
}
