package dev.lanekeeper.engine.internal.runtime.setup;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.jdbc.PlainStatements;
import dev.lanekeeper.common.jdbc.SchemaName;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.core.schema.Schema;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/** Runs a handler's SQL on one connection, and resolves names as that SQL does. Not thread-safe. */
record SetUpSession(SqlDatabase database, Connection connection) {

  /** Returns whether a table of this name would be one of Lanekeeper's. */
  boolean isReserved(SetUpStatement.TableName table) throws SQLException {
    String name = stored(table.name());
    String lowerCase = name.toLowerCase(Locale.ROOT);
    return name.equals(stored(lowerCase))
        && new Schema(database).usesName(lowerCase)
        && schemaOf(table).equals(database.schema().map(SchemaName::name).orElse(currentSchema()));
  }

  /** Runs a statement in the current transaction. */
  void run(SetUpStatement statement, boolean mayWait) throws SQLException {
    Optional<SetUpStatement.Index> index = statement.createdIndex();
    if (index.isPresent()
        && exists(index.get())
        && !(index.get().isConcurrent() && isInvalid(index.get()))) {
      return; // The database would lock the table before it looks for the index.
    }
    if (mayWait) {
      execute(statement.sql());
    } else {
      executeWithoutWaiting(statement.sql());
    }
  }

  /**
   * Locks a table of PostgreSQL until the end of the transaction, if the user owns such a table.
   */
  void lock(SetUpStatement.TableName table) throws SQLException {
    if (hasRow(
        "select 1 from pg_class where oid = to_regclass(?) and relkind in ('r', 'p') and pg_has_role(relowner, 'usage')",
        table.sql())) {
      try {
        PlainStatements.execute(
            connection, "lock table " + table.sql() + " in access exclusive mode");
      } catch (SQLException failure) {
        // Druid's firewall refuses this statement, without a state. The set-up can do without the
        // lock.
        if (failure.getSQLState() != null) {
          throw failure;
        }
      }
    }
  }

  void executeWithAutoCommit(SetUpStatement statement) throws SQLException {
    boolean before = connection.getAutoCommit();
    connection.setAutoCommit(true);
    try {
      PlainStatements.execute(connection, statement.sql());
      Optional<SetUpStatement.Index> index = statement.createdIndex();
      if (index.isPresent() && isInvalid(index.get())) {
        throw new SQLException(
            "the index "
                + index.get().name()
                + " is invalid, because its creation has failed; drop it, and start again");
      }
    } finally {
      connection.setAutoCommit(before);
    }
  }

  /** Returns whether PostgreSQL has not finished an index, which "if not exists" overlooks. */
  private boolean isInvalid(SetUpStatement.Index index) throws SQLException {
    return database.product() == DatabaseProduct.POSTGRESQL
        && hasRow(
            "select 1 from pg_index where indexrelid = to_regclass(?) and not indisvalid",
            new SetUpStatement.TableName(index.table().schema(), index.name()).sql());
  }

  private boolean hasRow(String query, String parameter) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(query)) {
      statement.setString(1, parameter);
      try (ResultSet rows = statement.executeQuery()) {
        return rows.next();
      }
    }
  }

  private boolean exists(SetUpStatement.Index index) throws SQLException {
    String schema = schemaOf(index.table());
    String name = stored(index.name());
    try (ResultSet indexes =
        connection
            .getMetaData()
            .getIndexInfo(
                hasCatalogs() ? schema : null, schema, stored(index.table().name()), false, true)) {
      while (indexes.next()) {
        if (name.equals(indexes.getString("INDEX_NAME"))) {
          return true;
        }
      }
    }
    return false;
  }

  /**
   * Runs a statement that fails instead of waiting for a table, because all writers would queue up
   * after it.
   */
  private void executeWithoutWaiting(String sql) throws SQLException {
    switch (database.product()) {
      case POSTGRESQL -> {
        String before = PlainStatements.query(connection, "select current_setting('lock_timeout')");
        PlainStatements.execute(connection, "set local lock_timeout = 1");
        execute(sql);
        PlainStatements.execute(connection, "set local lock_timeout = '" + before + "'");
      }
      case MARIADB -> {
        String before = PlainStatements.query(connection, "select @@lock_wait_timeout");
        // MySQL raises this to its minimum of one second.
        PlainStatements.execute(connection, "set lock_wait_timeout = 0");
        try {
          execute(sql);
        } finally {
          PlainStatements.execute(connection, "set lock_wait_timeout = " + before);
        }
      }
      case H2 -> execute(sql);
    }
  }

  private void execute(String sql) throws SQLException {
    if (database.product() == DatabaseProduct.POSTGRESQL
        && database.schema().map(SchemaName::name).equals(Optional.of(currentSchema()))) {
      new PostgresSearchPath(connection).executeWithoutHiding(sql);
    } else {
      PlainStatements.execute(connection, sql);
    }
  }

  private String schemaOf(SetUpStatement.TableName table) throws SQLException {
    return table.schema().isPresent() ? stored(table.schema().get()) : currentSchema();
  }

  private String currentSchema() throws SQLException {
    return Objects.toString(hasCatalogs() ? connection.getCatalog() : connection.getSchema(), "");
  }

  /** Returns whether JDBC calls this database's schemas catalogs. */
  private boolean hasCatalogs() {
    return database.product() == DatabaseProduct.MARIADB;
  }

  /** Returns an identifier as the database stores it. */
  private String stored(String identifier) throws SQLException {
    if (identifier.startsWith("\"")) {
      return identifier.replace("\"", "");
    }
    String name = identifier.replace("`", "");
    DatabaseMetaData rules = connection.getMetaData();
    if (rules.storesUpperCaseIdentifiers()) {
      return name.toUpperCase(Locale.ROOT);
    }
    return rules.storesLowerCaseIdentifiers() ? name.toLowerCase(Locale.ROOT) : name;
  }
}
