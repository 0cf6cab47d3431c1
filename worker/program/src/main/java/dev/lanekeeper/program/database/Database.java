package dev.lanekeeper.program.database;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.pool.HikariPool;
import dev.lanekeeper.program.ExitCode;
import dev.lanekeeper.program.ProgramException;
import dev.lanekeeper.program.settings.Passwords;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import javax.sql.DataSource;
import org.jdbi.v3.core.ConnectionFactory;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.statement.ColonPrefixSqlParser;
import org.jdbi.v3.core.statement.SqlParser;
import org.jdbi.v3.core.statement.SqlStatements;

/**
 * The open database: a pool of connections and Jdbi over it, on H2 one transaction at a time.
 * Thread-safe. Closing it closes every connection; an embedded H2 database is closed with the last
 * one.
 */
public final class Database implements AutoCloseable {
  private static final Duration CONNECTION_TIMEOUT = Duration.ofSeconds(5);

  /** Shared for its cache, because parsing can take longer than executing a statement. */
  private static final SqlParser PARSER = new ColonPrefixSqlParser();

  private final Engine engine;
  private final HikariDataSource pool;
  private final Jdbi jdbi;
  private final Jdbi reading;
  private final Optional<ConnectionFactory> transactions;
  private final DataSource migrating;
  private final Optional<SchemaName> schema;

  private Database(Engine engine, HikariDataSource pool, DatabaseSettings settings) {
    this.engine = engine;
    this.pool = pool;
    Connector connector = engine.connector();
    this.reading = Jdbi.create(pool);
    this.transactions = connector.transactions(pool, settings);
    ConnectionFactory connections = transactions.orElse(pool::getConnection);
    this.jdbi = Jdbi.create(new GuardedConnections(connections, connector));
    reading.getConfig(SqlStatements.class).setSqlParser(PARSER);
    jdbi.getConfig(SqlStatements.class).setSqlParser(PARSER);
    connector.configure(reading, settings);
    connector.configure(jdbi, settings);
    this.schema = settings.schema();
    this.jdbi.configure(SearchPath.class, path -> path.setSchema(schema));
    this.migrating = engine.connector().migrating(pool, settings);
  }

  /**
   * Opens an existing database that another process may be using. An embedded database is reached
   * through its worker's server, if a worker is running.
   *
   * @throws ProgramException if the database does not exist or cannot be reached
   */
  public static Database openShared(DatabaseSettings settings) {
    if (isYetToBeMade(settings.url())) {
      throw new ProgramException(
          ExitCode.CONFIGURATION,
          "there is no database "
              + nameOf(settings.url())
              + "; name the one that the worker uses with --db URL");
    }
    return open(engine(settings.url()).connector().shared(settings));
  }

  /** Returns a display name without passwords: the URL, or the file of an embedded database. */
  public static String nameOf(String url) {
    return file(url).map(Path::toString).orElseGet(() -> Passwords.masked(url));
  }

  /** Returns whether the URL names an embedded database whose file does not exist yet. */
  public static boolean isYetToBeMade(String url) {
    return file(url).filter(file -> !Files.exists(file)).isPresent();
  }

  private static Optional<Path> file(String url) {
    return Engine.ofUrl(url).flatMap(engine -> engine.connector().file(url));
  }

  /**
   * Opens the database. An embedded database is opened exclusively.
   *
   * @throws ProgramException if the database cannot be reached
   */
  public static Database open(DatabaseSettings settings) {
    Engine engine = engine(settings.url());
    engine.connector().check(settings);
    boolean isNew = isYetToBeMade(settings.url());
    Database database = connect(engine, settings);
    try {
      if (!isNew) {
        engine.connector().requireUsable(settings, database.jdbi);
      }
    } catch (RuntimeException refusal) {
      database.close();
      throw refusal;
    }
    return database;
  }

  private static Engine engine(String url) {
    return Engine.ofUrl(url)
        .orElseThrow(
            () ->
                new ProgramException(
                    ExitCode.CONFIGURATION,
                    "--db \""
                        + Passwords.masked(url)
                        + "\" is not a JDBC URL of H2, PostgreSQL, MariaDB or MySQL; write"
                        + " jdbc:h2:file:./data/lanekeeper, jdbc:postgresql://HOST/DATABASE or"
                        + " jdbc:mariadb://HOST/DATABASE"));
  }

  private static Database connect(Engine engine, DatabaseSettings settings) {
    try {
      return new Database(engine, new HikariDataSource(pool(engine, settings)), settings);
    } catch (HikariPool.PoolInitializationException failure) {
      throw DatabaseFailure.explain(engine, settings, failure);
    } catch (ProgramException refusal) {
      throw refusal;
    } catch (RuntimeException refusal) {
      throw DatabaseFailure.invalidUrl(settings, refusal);
    }
  }

  private static HikariConfig pool(Engine engine, DatabaseSettings settings) {
    HikariConfig config = new HikariConfig();
    config.setPoolName("lanekeeper");
    config.setMaximumPoolSize(settings.poolSize());
    config.setConnectionTimeout(CONNECTION_TIMEOUT.toMillis());
    config.setTransactionIsolation("TRANSACTION_READ_COMMITTED");
    engine.connector().configure(config, settings);
    return config;
  }

  /**
   * Starts serving an embedded database to other local processes; returns empty for other
   * databases.
   *
   * @throws ProgramException if the port or the access file cannot be opened
   */
  public Optional<EmbeddedServer> startServer() {
    return transactions
        .filter(SerialConnections.class::isInstance)
        .map(SerialConnections.class::cast)
        .flatMap(serial -> EmbeddedServer.start(pool, serial));
  }

  public Engine engine() {
    return engine;
  }

  /** Returns whether the database runs inside this or another Lanekeeper process. */
  public boolean isEmbedded() {
    return engine.connector().isEmbedded();
  }

  public Jdbi jdbi() {
    return jdbi;
  }

  /** Returns access for queries that take no locks. On H2, they do not wait for transactions. */
  public Jdbi reading() {
    return reading;
  }

  /** Returns the configured schema, or empty for the first schema in the user's search path. */
  public Optional<SchemaName> schema() {
    return schema;
  }

  /** Returns the pool, for metrics and schema inspection. */
  public HikariDataSource dataSource() {
    return pool;
  }

  /** Returns connections without a statement timeout, for migrations. */
  public DataSource migrating() {
    return migrating;
  }

  /**
   * Closes idle connections, and opens new ones only on demand. Has no effect on an embedded
   * database, which would close with its last connection.
   */
  public void closeIdleConnections() {
    if (!isEmbedded()) {
      pool.getHikariConfigMXBean().setMinimumIdle(0);
      pool.getHikariPoolMXBean().softEvictConnections();
    }
  }

  /** Keeps the pool filled again after {@link #closeIdleConnections}. */
  public void keepConnections() {
    pool.getHikariConfigMXBean().setMinimumIdle(pool.getMaximumPoolSize());
  }

  /** Closes the database immediately, rolling back open transactions. */
  public void abort() {
    engine.connector().abortTransactions(pool);
    close();
  }

  @Override
  public void close() {
    pool.close();
  }
}
