package dev.lanekeeper.engine.internal.runtime.setup;

import dev.lanekeeper.common.jdbc.PlainStatements;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Savepoint;

/**
 * Keeps a handler's set-up from splitting a table. A {@code --schema} that is named like the
 * database user comes first on PostgreSQL's search path, and {@code if not exists} looks only
 * there. Not thread-safe.
 */
record PostgresSearchPath(Connection connection) {
  /**
   * Counts the tables and sequences on the search path that another of the same name hides. Druid's
   * firewall refuses {@code current_schemas} in a where clause.
   */
  private static final String COUNT_HIDDEN =
      """
      select count(case when array_position(current_schemas(false), nspname) > 1 then 1 end)
        from pg_class
        join pg_namespace on pg_namespace.oid = relnamespace
       where relkind in ('r', 'p', 'S') and not pg_table_is_visible(pg_class.oid)
      """;

  private static final String MOVE_FIRST_SCHEMA_LAST =
      """
      select set_config('search_path', string_agg(quote_ident(name), ','), true)
        from unnest(array_append(array_remove(current_schemas(false), current_schema()), current_schema())) name
      """;

  /**
   * Runs a statement. If it hides an existing table, undoes it, and repeats it with the first
   * schema last.
   */
  void executeWithoutHiding(String sql) throws SQLException {
    long hidden = countHidden();
    Savepoint before = connection.setSavepoint();
    PlainStatements.execute(connection, sql);
    if (countHidden() > hidden) {
      connection.rollback(before);
      String path = PlainStatements.query(connection, "select current_setting('search_path')");
      PlainStatements.execute(connection, MOVE_FIRST_SCHEMA_LAST);
      PlainStatements.execute(connection, sql);
      // Later statements may share this transaction.
      try (PreparedStatement restore =
          connection.prepareStatement("select set_config('search_path', ?, true)")) {
        restore.setString(1, path);
        restore.execute();
      }
    }
  }

  private long countHidden() throws SQLException {
    return Long.parseLong(PlainStatements.query(connection, COUNT_HIDDEN));
  }
}
