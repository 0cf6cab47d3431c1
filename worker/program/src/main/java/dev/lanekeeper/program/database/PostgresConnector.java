package dev.lanekeeper.program.database;

import com.zaxxer.hikari.HikariConfig;
import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.settings.Passwords;
import java.sql.SQLException;
import java.util.Optional;
import java.util.regex.Pattern;

/** Connects to PostgreSQL; {@link PostgresDataSource} creates the connections. */
final class PostgresConnector implements Connector {
  private static final Pattern USER_BEFORE_HOST = Pattern.compile("^jdbc:postgresql://[^?]*@");
  private static final String READ_ONLY_SQL_TRANSACTION = "25006";
  private static final String INVALID_CATALOG_NAME = "3D000";

  /**
   * Rejects a URL of the form {@code //user:password@host}, because the driver would print the
   * credentials as part of the host name.
   */
  @Override
  public void check(DatabaseSettings settings) {
    if (USER_BEFORE_HOST.matcher(settings.url()).find()) {
      throw new ProgramException(
          ErrorCategory.CONFIGURATION,
          "--db \""
              + Passwords.masked(settings.url())
              + "\": the URL must not contain a user; name it with --db-user, and the password in"
              + " LANEKEEPER_DB_PASSWORD");
    }
  }

  @Override
  public void configure(HikariConfig pool, DatabaseSettings settings) {
    // The URL is only informational, because the data source creates the connections.
    pool.setJdbcUrl(settings.url());
    pool.setDataSource(new PostgresDataSource(settings));
    // Evict a connection after a read-only error. A primary that is demoted to a standby keeps its
    // connections open, while a new connection may reach the new primary.
    pool.setExceptionOverride(
        new ConnectionEviction(failure -> READ_ONLY_SQL_TRANSACTION.equals(failure.getSQLState())));
  }

  @Override
  public Optional<ProgramException> explain(DatabaseSettings settings, SQLException refusal) {
    if (MachineTimeZone.isUnknownTimeZone(refusal) && !settings.timeZone().isDefault()) {
      return Optional.of(
          DatabaseFailure.unknownTimeZone(settings, refusal, "use its name in pg_timezone_names"));
    }
    return INVALID_CATALOG_NAME.equals(refusal.getSQLState())
        ? Optional.of(
            new ProgramException(
                ErrorCategory.CONFIGURATION,
                "the database of " + settings + " does not exist; create it: createdb NAME",
                refusal))
        : Optional.empty();
  }
}
