package dev.lanekeeper.core.schema;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.jdbc.SessionSettings;
import dev.lanekeeper.common.output.CountText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The statements that migrate one schema. {@link MigrationRunner} executes them, and {@link #print}
 * writes the same statements for an administrator. Immutable.
 *
 * @param schema the name of the schema
 * @param schemaExists false if the schema must be created, which needs additional rights
 * @param placeholders the values for the placeholders in migrations
 */
record MigrationScript(
    DatabaseProduct product,
    SessionSettings settings,
    String schema,
    boolean schemaExists,
    Map<String, String> placeholders) {
  private static final String CREATE_HISTORY =
      """
      create table if not exists "lanekeeper_schema_history" (
        "installed_rank" integer not null,
        "version" varchar(50),
        "description" varchar(200) not null,
        "type" varchar(20) not null,
        "script" varchar(1000) not null,
        "checksum" integer,
        "installed_by" varchar(100) not null,
        "installed_on" timestamp default current_timestamp not null,
        "execution_time" integer not null,
        "success" boolean not null,
        constraint "lanekeeper_schema_history_pk" primary key ("installed_rank")
      )
      """;

  private static final String DELETE_FAILURES =
      """
      delete from "lanekeeper_schema_history" where not "success"
      """;

  private static final String INSERT_HISTORY =
      """
      insert into "lanekeeper_schema_history"
        ("installed_rank", "version", "description", "type", "script", "checksum",
         "installed_by", "execution_time", "success")
      values (%d, '%s', '%s', 'SQL', '%s', %d, left(current_user, 100), 0, true)
      """;

  /** Returns the statements that create and select the schema, and prepare its history table. */
  List<String> prepare(SchemaHistory history) {
    List<String> statements = new ArrayList<>();
    if (!schemaExists) {
      statements.add("create schema if not exists " + product.quote(schema));
    }
    statements.add(selectSchema(schema));
    if (!history.exists()) {
      statements.add(withEngineQuotes(CREATE_HISTORY));
    }
    if (history.hasFailures()) {
      statements.add(withEngineQuotes(DELETE_FAILURES));
    }
    return statements;
  }

  /** Returns the statement that selects a schema; on PostgreSQL only for the transaction. */
  String selectSchema(String name) {
    return (product == DatabaseProduct.POSTGRESQL ? "set local search_path = " : "use ")
        + product.quote(name);
  }

  /**
   * Returns the statements of a migration. The last one inserts the history row, so a failed
   * migration is not recorded.
   */
  List<String> apply(Migration migration, int rank) {
    List<String> statements = new ArrayList<>(migration.statements(placeholders));
    statements.add(
        withEngineQuotes(
            String.format(
                Locale.ROOT,
                INSERT_HISTORY,
                rank,
                migration.version(),
                migration.description(),
                migration.file(),
                migration.checksum())));
    return statements;
  }

  /**
   * Returns the statement that limits how long a migration waits for a lock, because a waiting
   * migration also blocks the workers.
   */
  String limitLockWaits() {
    return switch (product) {
      case H2 -> "set lock_timeout " + settings.lockTimeout().toMillis();
      case POSTGRESQL -> "set local lock_timeout = " + settings.lockTimeout().toMillis();
      case MARIADB -> "set session lock_wait_timeout = " + settings.lockTimeoutSeconds();
    };
  }

  /**
   * Returns the script for a command-line client. On PostgreSQL it is one transaction, because
   * {@code psql} continues after an error by default.
   */
  String print(SchemaHistory history, List<Migration> pending) {
    List<String> start =
        new ArrayList<>(
            switch (product) {
              case H2 -> List.of();
              case POSTGRESQL -> List.of("begin", "set local statement_timeout = 0");
              // At a higher level, a migration of data locks each row that it reads.
              case MARIADB ->
                  List.of(
                      "set names utf8mb4",
                      "set session transaction isolation level read committed");
            });
    start.add(limitLockWaits());
    start.addAll(prepare(history));
    StringBuilder script =
        new StringBuilder(
            section("Lanekeeper: " + CountText.of(pending.size(), "pending migration"), start));
    int rank = history.lastRank();
    for (Migration migration : pending) {
      script.append(section(migration.file(), apply(migration, ++rank)));
    }
    return script.append("commit;\n").toString();
  }

  private static String section(String title, List<String> statements) {
    return "-- " + title + "\n" + String.join(";\n", statements) + ";\n\n";
  }

  private String withEngineQuotes(String sql) {
    return (product == DatabaseProduct.MARIADB ? sql.replace('"', '`') : sql).strip();
  }
}
