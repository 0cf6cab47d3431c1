package dev.lanekeeper.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A MariaDB server that does not flush on commit, shared by the tests of one JVM. With {@code
 * -Dtest.database=mysql} it is a MySQL server. Creating tables takes longer than most tests, so
 * databases are emptied and reused. Thread-safe.
 */
final class MariaDbServer {
  private static final String MIGRATED = "migrated";
  private static final String HISTORY = "lanekeeper_schema_history";

  /** The number of databases handed out before one is reused, since a test may reconnect to it. */
  static final int REUSE_DISTANCE = 6;

  private static final List<String> NONE = List.of("0");

  private static final String SESSIONS =
      "select count(*) from information_schema.processlist where db = '%s'";

  /**
   * Lists columns and indexes, to detect a schema that a test changed. Extra tables are harmless.
   */
  private static final String PARTS =
      """
      select concat_ws(' ', table_name, column_name, index_name)
        from information_schema.columns
        left join information_schema.statistics using (table_schema, table_name, column_name)
       where table_schema = '%s'
      """;

  private static final String CHECKS =
      """
      select constraint_name
        from information_schema.table_constraints
       where constraint_schema = '%s' and constraint_type = 'CHECK'
      """;

  private static final String TABLES =
      """
      select table_name
        from information_schema.tables
       where table_schema = '%s'
      """;

  private final Queue<String> used = new ArrayDeque<>();
  private final UnaryOperator<String> urls;
  private @Nullable Connection connection;
  private List<String> tables = List.of();
  private List<String> parts = List.of();
  private int checks;

  /** Takes a function that maps a database name to its JDBC URL. */
  private MariaDbServer(UnaryOperator<String> urls) {
    this.urls = urls;
  }

  /** Starts a server on a free port. It stops when this JVM exits. */
  static MariaDbServer start() {
    if (TestOptions.usesMySql()) {
      MySqlServer mySql = startMySql();
      return new MariaDbServer(name -> mySql.url("mysql", name));
    }
    MariaDbProcess process =
        MariaDbProcess.launch(
            "--innodb-flush-log-at-trx-commit=0",
            "--log-bin=changes",
            "--server-id=1",
            "--innodb-log-file-size=16M",
            "--max-recursive-iterations=1000000",
            "--max-connections=300");
    return new MariaDbServer(process::url);
  }

  private static MySqlServer startMySql() {
    try {
      return MySqlServer.start(
          "--innodb-flush-log-at-trx-commit=0",
          "--sync-binlog=0",
          "--cte-max-recursion-depth=1000000",
          "--max-connections=300");
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(interrupted);
    }
  }

  /** Creates an empty database and returns its JDBC URL. */
  String create(String name) {
    run("create database " + name + " character set utf8mb4");
    return urls.apply(name);
  }

  /** Creates a database with the current schema, or reuses one that is no longer in use. */
  synchronized String createMigrated(String name) {
    String oldest = used.size() < REUSE_DISTANCE ? null : used.remove();
    if (oldest != null
        && query(SESSIONS, oldest).equals(NONE)
        && new HashSet<>(query(PARTS, oldest)).containsAll(parts)
        && query(CHECKS, oldest).size() == checks) {
      query(TABLES, oldest).forEach(table -> empty(oldest, table));
      used.add(oldest);
      return handOut(oldest);
    }
    used.add(name);
    return createCopy(name);
  }

  /** Creates a database with the current schema that no other test gets. */
  synchronized String createCopy(String name) {
    if (tables.isEmpty()) {
      TestDatabases.open(create(MIGRATED)).close();
      tables = query(TABLES, MIGRATED);
      parts = query(PARTS, MIGRATED);
      checks = query(CHECKS, MIGRATED).size();
    }
    create(name);
    for (String table : tables) {
      run("create table " + name + "." + table + " " + definition(table));
    }
    return handOut(name);
  }

  /** With {@code like}, MySQL 8.0.19 refuses a default that is an expression. */
  private String definition(String table) {
    if (!TestOptions.usesMySql()) {
      return "like " + MIGRATED + "." + table;
    }
    String statement = query("show create table %s." + table, MIGRATED).get(0);
    return statement.substring(statement.indexOf('('));
  }

  /** Copies the migration history into a database with empty tables, and returns its JDBC URL. */
  private String handOut(String name) {
    run("insert into " + name + "." + HISTORY + " select * from " + MIGRATED + "." + HISTORY);
    return urls.apply(name);
  }

  /**
   * Deletes the rows of a table. The inbox is truncated, although that is slower: tests repeat the
   * same keys, and inserting a deleted key that InnoDB has not purged yet locks the gaps around it.
   */
  private void empty(String database, String table) {
    run((table.equals("inbox") ? "truncate " : "delete from ") + database + "." + table);
  }

  /** Reuses one connection, because emptying a database takes a statement for each table. */
  private synchronized Connection connection() throws SQLException {
    if (connection == null || connection.isClosed()) {
      connection = DriverManager.getConnection(urls.apply(""));
    }
    return connection;
  }

  private synchronized void run(String sql) {
    try (Statement statement = connection().createStatement()) {
      statement.execute(sql);
    } catch (SQLException failure) {
      throw new IllegalStateException(failure);
    }
  }

  /** Returns the last column of each row. */
  private synchronized List<String> query(String sql, String database) {
    try (Statement statement = connection().createStatement();
        ResultSet rows = statement.executeQuery(String.format(Locale.ROOT, sql, database))) {
      List<String> values = new ArrayList<>();
      while (rows.next()) {
        values.add(rows.getString(rows.getMetaData().getColumnCount()));
      }
      return values;
    } catch (SQLException failure) {
      throw new IllegalStateException(failure);
    }
  }
}
