package dev.lanekeeper.program.database;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.lanekeeper.common.Causes;
import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.jdbc.H2SessionSetup;
import dev.lanekeeper.common.settings.Passwords;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Optional;
import org.h2.mvstore.DataUtils;
import org.h2.mvstore.MVStoreException;
import org.jdbi.v3.core.ConnectionFactory;
import org.jdbi.v3.core.Jdbi;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects to the embedded H2 database. One process has the file open and serves it to others, and
 * one transaction runs at a time (ops/adr/0005 and ops/adr/0008).
 */
final class H2Connector implements Connector {
  private static final Logger log = LoggerFactory.getLogger(H2Connector.class);
  private static final int ALREADY_OPEN = 90020;
  private static final int OBJECT_CLOSED = 90007;
  private static final int CORRUPT = 90030;

  @Override
  public void check(DatabaseSettings settings) {
    // Bind H2's server to loopback instead of all network interfaces. Set the property before the
    // first connection, because H2 reads it only when its classes load.
    System.setProperty("h2.bindAddress", "127.0.0.1");
    if (H2Url.isServerUrl(settings.url()) && EmbeddedServer.token(settings.url()).isEmpty()) {
      throw new ProgramException(
          ErrorCategory.CONFIGURATION,
          "--db \""
              + Passwords.masked(settings.url())
              + "\": an H2 server may keep half a transaction when it is killed. For several"
              + " processes, use jdbc:postgresql://HOST/DATABASE, for one jdbc:h2:file:FILE");
    }
    file(settings.url()).filter(Files::exists).ifPresent(H2File::requireNotTruncated);
  }

  @Override
  public void configure(HikariConfig pool, DatabaseSettings settings) {
    // DriverManager searches for drivers only once, which may be with a handler's class loader.
    pool.setDriverClassName("org.h2.Driver");
    pool.setJdbcUrl(H2Url.withRequiredSettings(settings.url()));
    settings.user().ifPresent(pool::setUsername);
    settings.password().get().ifPresent(pool::setPassword);
    // A handler can unwrap the pooled connection and close the physical one. Evict such a
    // connection, because the pool would otherwise keep handing it out.
    pool.setExceptionOverride(
        new ConnectionEviction(failure -> failure.getErrorCode() == OBJECT_CLOSED));
    pool.setTransactionIsolation("TRANSACTION_READ_COMMITTED");
    pool.setConnectionInitSql(new H2SessionSetup(settings.session()).sql());
  }

  @Override
  public Optional<ConnectionFactory> transactions(
      HikariDataSource pool, DatabaseSettings settings) {
    Duration timeout = settings.idleInTransactionTimeout();
    return Optional.of(
        EmbeddedServer.token(settings.url())
            .<ConnectionFactory>map(token -> new RemoteTransactionLock(pool, token))
            .orElseGet(() -> new SerialConnections(pool, timeout, timeout, System::nanoTime)));
  }

  @Override
  public Optional<ProgramException> explain(DatabaseSettings settings, SQLException refusal) {
    return switch (refusal.getErrorCode()) {
      case ALREADY_OPEN ->
          Optional.of(
              new ProgramException(
                  ErrorCategory.UNAVAILABLE,
                  "the H2 database "
                      + settings
                      + " is open in another process; stop that one, or use PostgreSQL for several"
                      + " workers",
                  refusal));
      case CORRUPT ->
          Optional.of(
              new ProgramException(
                  ErrorCategory.IO,
                  "the H2 database "
                      + settings
                      + " is damaged; restore it from a backup. It was not changed, because with"
                      + " an empty database every message would be applied again",
                  refusal));
      default ->
          Causes.of(refusal).stream()
              .filter(cause ->
                  cause instanceof MVStoreException failure
                      && failure.getErrorCode() == DataUtils.ERROR_WRITING_FAILED)
              .findFirst()
              .map(failure -> H2File.unwritable(Database.nameOf(settings.url()), failure));
    };
  }

  @Override
  public Optional<Path> file(String url) {
    return H2Url.file(url);
  }

  @Override
  public DatabaseSettings shared(DatabaseSettings settings) {
    return EmbeddedServer.find(settings.url()).map(settings::withUrl).orElse(settings);
  }

  @Override
  public void requireUsable(DatabaseSettings settings, Jdbi jdbi) {
    file(settings.url()).ifPresent(file -> H2File.requireTables(file, jdbi));
  }

  /**
   * Shuts H2 down immediately. Otherwise H2 would wait for a running handler's connection, both
   * when the pool closes and when the JVM exits. No committed data is lost, because it is already
   * in the file. This method does not take the lock that serializes transactions, because the
   * handler holds it.
   */
  @Override
  public void abortTransactions(HikariDataSource pool) {
    try (Connection connection = pool.getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute("shutdown immediately");
    } catch (SQLException closed) {
      log.debug("the embedded database closed the connection during shutdown", closed);
    }
  }
}
