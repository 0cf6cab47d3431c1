package dev.lanekeeper.program.database;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.pool.HikariPool;
import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.jdbc.SessionSettings;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.common.settings.Passwords;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jdbi.v3.core.ConnectionException;
import org.jdbi.v3.core.ConnectionFactory;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.JdbiException;

/**
 * A database with the program's own connection pool. On H2, one transaction runs at a time.
 * Thread-safe. Closing it closes every connection; an embedded H2 database is closed with the last
 * one.
 */
public final class Database extends SqlDatabase implements AutoCloseable {
  private static final Duration CONNECTION_TIMEOUT = Duration.ofSeconds(5);

  /** HikariCP looks for idle connections every 30 s, so they can stay that much longer. */
  private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(30);

  /** A worker continues with these if the server refuses further logins. */
  private static final int MIN_IDLE_CONNECTIONS = 6;

  private final ConnectionPool pool;
  private final Optional<ConnectionFactory> transactions;

  private Database(
      DatabaseProduct product,
      ConnectionPool pool,
      SessionSettings settings,
      Optional<ConnectionFactory> transactions) {
    super(
        product,
        pool,
        settings,
        () -> pool.getDataSource() instanceof SettingsDataSource server && server.sharesSessions(),
        transactions);
    this.pool = pool;
    this.transactions = transactions;
  }

  /**
   * Opens an existing database that another process may be using. If a running worker has an
   * embedded database open, this method connects through that worker's {@link EmbeddedServer}.
   *
   * @throws ProgramException if the database does not exist or cannot be reached
   */
  public static Database openShared(DatabaseSettings settings) {
    if (isMissingEmbeddedFile(settings.url())) {
      throw new ProgramException(
          ErrorCategory.CONFIGURATION,
          "there is no database "
              + nameOf(settings.url())
              + "; name the one that the worker uses with --db URL");
    }
    return open(Connector.of(product(settings.url())).shared(settings));
  }

  /** Returns a display name without passwords: the URL, or the file of an embedded database. */
  public static String nameOf(String url) {
    return file(url).map(Path::toString).orElseGet(() -> Passwords.masked(url));
  }

  /** Returns whether the URL names an embedded database whose file does not exist yet. */
  public static boolean isMissingEmbeddedFile(String url) {
    return file(url).filter(file -> !Files.exists(file)).isPresent();
  }

  private static Optional<Path> file(String url) {
    return DatabaseProduct.ofUrl(url).flatMap(product -> Connector.of(product).file(url));
  }

  /**
   * Opens the database with a pool of a fixed size. An embedded database is opened exclusively.
   *
   * @throws ProgramException if the database cannot be reached
   */
  public static Database open(DatabaseSettings settings) {
    return open(settings, settings.poolSize());
  }

  private static Database open(DatabaseSettings settings, int minimumIdle) {
    DatabaseProduct product = product(settings.url());
    Connector.of(product).check(settings);
    boolean isNew = isMissingEmbeddedFile(settings.url());
    Supplier<Database> connect = () -> connect(product, settings, minimumIdle);
    Database database =
        file(settings.url())
            .map(file -> H2Creation.open(settings.url(), file, connect))
            .orElseGet(connect);
    try {
      if (!isNew) {
        Connector.of(product).requireUsable(settings, database.jdbi());
      }
    } catch (JdbiException failure) {
      database.close();
      throw DatabaseFailure.explain(product, settings, failure);
    } catch (RuntimeException refusal) {
      database.close();
      throw refusal;
    }
    return database;
  }

  /**
   * Opens the database with a pool that connects when it needs to, and closes unused connections.
   * The pool of an embedded database stays fixed.
   *
   * @throws ProgramException if the database cannot be reached
   */
  public static Database openElastic(DatabaseSettings settings) {
    return product(settings.url()) == DatabaseProduct.H2
        ? open(settings)
        : open(settings, MIN_IDLE_CONNECTIONS);
  }

  private static DatabaseProduct product(String url) {
    return DatabaseProduct.ofUrl(url)
        .orElseThrow(() ->
            new ProgramException(
                ErrorCategory.CONFIGURATION,
                "--db \""
                    + Passwords.masked(url)
                    + "\" is not a JDBC URL of H2, PostgreSQL, MariaDB or MySQL; write"
                    + " jdbc:h2:file:./data/lanekeeper, jdbc:postgresql://HOST/DATABASE or"
                    + " jdbc:mariadb://HOST/DATABASE"));
  }

  private static Database connect(
      DatabaseProduct product, DatabaseSettings settings, int minimumIdle) {
    try {
      ConnectionPool pool = new ConnectionPool(pool(product, settings, minimumIdle));
      return new Database(
          product, pool, settings.session(), Connector.of(product).transactions(pool, settings));
    } catch (HikariPool.PoolInitializationException failure) {
      throw DatabaseFailure.explain(product, settings, failure);
    } catch (ProgramException refusal) {
      throw refusal;
    } catch (RuntimeException refusal) {
      throw DatabaseFailure.invalidUrl(settings, refusal);
    }
  }

  @Override
  public boolean ownsPool() {
    return true;
  }

  @Override
  public Optional<String> hiddenTimeZone() {
    try {
      return pool.getDataSource() instanceof PostgresDataSource server
          ? Optional.of(server.serverTimeZone())
          : Optional.empty();
    } catch (SQLException failure) {
      throw new ConnectionException(failure);
    }
  }

  @Override
  public void useDisposableSession(Consumer<Jdbi> statements) {
    try (DisposableSession session = new DisposableSession(this, transactions)) {
      statements.accept(jdbi(session));
    }
  }

  private static HikariConfig pool(
      DatabaseProduct product, DatabaseSettings settings, int minimumIdle) {
    HikariConfig config = new HikariConfig();
    config.setPoolName("lanekeeper");
    config.setMaximumPoolSize(settings.poolSize());
    if (minimumIdle < settings.poolSize()) {
      config.setMinimumIdle(minimumIdle);
      config.setIdleTimeout(IDLE_TIMEOUT.toMillis());
    }
    config.setConnectionTimeout(CONNECTION_TIMEOUT.toMillis());

    Connector.of(product).configure(config, settings);
    return config;
  }

  /**
   * Starts serving an embedded database to other local processes; returns empty for other
   * databases.
   *
   * @throws ProgramException if the port cannot be opened, or the file with the port and access
   *     token cannot be written
   */
  public Optional<EmbeddedServer> startServer() {
    return serialConnections().flatMap(serial -> EmbeddedServer.start(pool, serial));
  }

  private Optional<SerialConnections> serialConnections() {
    return transactions
        .filter(SerialConnections.class::isInstance)
        .map(SerialConnections.class::cast);
  }

  /**
   * Returns the error after which this process can no longer use its embedded database. H2 closes
   * its file for good after a failed write, and a restarted worker serves it on another port.
   */
  public Optional<ProgramException> permanentFailure() {
    if (isEmbedded() && EmbeddedServer.hasStopped(pool.getJdbcUrl())) {
      return Optional.of(
          new ProgramException(
              ErrorCategory.UNAVAILABLE,
              "the worker that served the embedded database has stopped; start it, and then this command again"));
    }
    return serialConnections()
        .flatMap(SerialConnections::failure)
        .map(failure -> H2File.unwritable(nameOf(pool.getJdbcUrl()), failure));
  }

  /**
   * Returns the pool, for metrics. Connections taken directly from it lack the session settings if
   * a pooler such as PgBouncer is in use.
   */
  public HikariDataSource dataSource() {
    return pool;
  }

  /**
   * Closes idle connections, and opens new ones only on demand. Has no effect on an embedded
   * database, which would close with its last connection.
   */
  @Override
  public void closeIdleConnections() {
    if (!isEmbedded()) {
      pool.drain();
    }
  }

  @Override
  public void keepConnections() {
    pool.refill();
  }

  /**
   * Returns an instance with the same pool and its own Jdbi configuration. Closing either closes
   * both.
   */
  public Database withOwnJdbi() {
    return new Database(product(), pool, sessionSettings(), transactions);
  }

  /** Closes the database immediately, rolling back open transactions. */
  public void abort() {
    Connector.of(product()).abortTransactions(pool);
    close();
  }

  @Override
  public void close() {
    pool.close();
  }
}
