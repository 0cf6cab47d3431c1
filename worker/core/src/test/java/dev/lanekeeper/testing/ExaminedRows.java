package dev.lanekeeper.testing;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.program.database.Database;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jdbi.v3.core.statement.SqlLogger;
import org.jdbi.v3.core.statement.StatementContext;

/**
 * Counts the rows and index entries that the server reads for each statement. The database has one
 * connection, so everything between the starts of two statements belongs to the first. Thread-safe.
 */
public final class ExaminedRows implements SqlLogger, AutoCloseable {
  /** A session publishes its counts now and then, so its unpublished ones are added. */
  private static final String POSTGRES =
      """
      select 'rows', sum(pg_stat_get_tuples_returned(oid) + pg_stat_get_xact_tuples_returned(oid))
        from pg_class
       where relnamespace = 'public'::regnamespace
      """;

  private static final String MARIADB =
      """
      show session status
       where variable_name like 'Handler_read%' or variable_name = 'Handler_icp_attempts'
      """;

  private final Database database;
  private final Map<String, Long> maxima = new TreeMap<>();
  private final Connection connection;
  private String running = "";
  private long total;

  /** Migrates and opens an empty database. */
  public ExaminedRows(String url) throws SQLException {

    TestDatabases.open(url).close();
    database = Database.open(TestDatabases.settings(url, 1));
    try (Connection pooled = database.dataSource().getConnection()) {
      connection = pooled.unwrap(Connection.class);
    }
    observe(database);
  }

  public Database database() {
    return database;
  }

  /** Counts the statements of another user of this database's pool. */
  public void observe(SqlDatabase user) {
    user.jdbi().setSqlLogger(this);
    user.reading().setSqlLogger(this);
  }

  @Override
  public void logBeforeExecution(StatementContext context) {
    begin(
        Objects.requireNonNullElse(context.getRawSql(), "a batch of different statements")
            .replaceAll("\\s+", " ")
            .strip());
  }

  /**
   * Counts the following work under a name. Statements that bypass Jdbi need this. The caller must
   * have the connection.
   */
  public synchronized void begin(String name) {
    long before = total;
    total = 0;
    try (Statement statement = connection.createStatement();
        ResultSet counters =
            statement.executeQuery(
                database.product() == DatabaseProduct.POSTGRESQL ? POSTGRES : MARIADB)) {
      while (counters.next()) {
        total += counters.getLong(2);
      }
    } catch (SQLException failure) {
      throw new IllegalStateException(failure);
    }
    maxima.merge(running, total - before, Math::max);
    running = name;
  }

  /** Returns the highest count of each statement since the last call. */
  public Map<String, Long> take() {
    return database.jdbi().withHandle(_ -> takeMaxima());
  }

  private synchronized Map<String, Long> takeMaxima() {
    begin("");
    Map<String, Long> taken = new TreeMap<>(maxima);
    taken.remove("");
    maxima.clear();
    return taken;
  }

  @Override
  public void close() {
    database.close();
  }
}
