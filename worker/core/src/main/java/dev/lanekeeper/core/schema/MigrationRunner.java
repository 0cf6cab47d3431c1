package dev.lanekeeper.core.schema;

import static dev.lanekeeper.common.jdbc.PlainStatements.execute;
import static dev.lanekeeper.common.jdbc.PlainStatements.query;

import dev.lanekeeper.common.jdbc.ConnectionChanges;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.jdbc.Wrappers;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes a {@link MigrationScript}. Each migration has its own transaction, under a lock that
 * excludes other processes. The connection's settings are restored afterwards. Not thread-safe.
 */
record MigrationRunner(Connection connection, MigrationScript script) {
  private static final Logger log = LoggerFactory.getLogger(MigrationRunner.class);

  /**
   * The errors of MariaDB and MySQL for a table, column or index that was already added or dropped.
   */
  private static final Set<Integer> ALREADY_DONE = Set.of(1050, 1051, 1060, 1061, 1091);

  private static final Duration MAX_LOCK_WAIT = Duration.ofDays(1);

  /** Applies the migrations that are still pending, and returns their number. */
  int run(SchemaHistory history, List<Migration> migrations) throws SQLException {
    try (ConnectionChanges changes = new ConnectionChanges(connection)) {
      begin(changes);
      for (String statement : script.prepare(history)) {
        execute(forDefinitions(), statement);
      }
      connection.commit();
    }
    int applied = 0;
    for (Migration migration : history.pending(migrations)) {
      if (applyIfPending(migration)) {
        applied++;
      }
    }
    return applied;
  }

  private boolean applyIfPending(Migration migration) throws SQLException {
    try (ConnectionChanges changes = new ConnectionChanges(connection)) {
      begin(changes);
      SchemaHistory history = SchemaHistory.read(connection, script.product(), script.schema());
      if (history.pending(List.of(migration)).isEmpty()) {
        return false;
      }
      execute(connection, script.selectSchema(script.schema()));
      for (String statement : script.apply(migration, history.lastRank() + 1)) {
        executeUnlessDone(migration, statement);
      }
      connection.commit();
      return true;
    }
  }

  /**
   * Executes a statement. On MariaDB and MySQL, ignores errors which say that the change was
   * already made. These databases commit each DDL statement implicitly, so an interrupted migration
   * may be partly applied.
   */
  private void executeUnlessDone(Migration migration, String statement) throws SQLException {
    try {
      execute(forDefinitions(), statement);
    } catch (SQLException failure) {
      String reason = "migration " + migration + ": " + failure.getMessage();
      if (script.product() != DatabaseProduct.MARIADB
          || !ALREADY_DONE.contains(failure.getErrorCode())) {
        throw new SQLException(reason, failure.getSQLState(), failure.getErrorCode(), failure);
      }
      log.info("skipping a change that an earlier run has made: {}", reason);
    }
  }

  /**
   * Returns the connection for the script's statements. On PostgreSQL this is the driver's own,
   * because Druid's SQL firewall cannot parse partial indexes and storage parameters.
   */
  private Connection forDefinitions() throws SQLException {
    return script.product() == DatabaseProduct.POSTGRESQL
        ? Wrappers.physical(connection)
        : connection;
  }

  /** Begins a transaction, and waits until no other process migrates the schema. */
  private void begin(ConnectionChanges changes) throws SQLException {
    changes.setAutoCommit(false);
    int key = (Schema.HISTORY + script.schema()).hashCode();
    switch (script.product()) {
      case H2 ->
          restoreSchemaOnClose(
              // No lock is needed, because only one process can open an H2 file.
              changes, connection.getSchema());
      case POSTGRESQL -> {
        execute(connection, "set local lock_timeout = " + MAX_LOCK_WAIT.toMillis());
        execute(connection, "select pg_advisory_xact_lock(" + key + ")");
        execute(connection, script.limitLockWaits());
      }
      case MARIADB -> {
        String name = "'lanekeeper_migration_" + key + "'";
        if (!"1"
            .equals(
                query(
                    connection,
                    "select get_lock(" + name + ", " + MAX_LOCK_WAIT.toSeconds() + ")"))) {
          throw new SQLException("another process is migrating it; try again when it has ended");
        }
        changes.onClose(() -> execute(connection, "select release_lock(" + name + ")"));
        restoreSchemaOnClose(changes, query(connection, "select coalesce(database(), '')"));
      }
    }
  }

  private void restoreSchemaOnClose(ConnectionChanges changes, String schema) {
    if (!schema.isEmpty()) {
      changes.onClose(() -> execute(connection, script.selectSchema(schema)));
    }
  }
}
