package dev.lanekeeper.program.database;

import com.zaxxer.hikari.HikariConfig;
import dev.lanekeeper.common.Causes;
import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.jdbc.MySqlDriver;
import dev.lanekeeper.common.jdbc.SqlFailures;
import dev.lanekeeper.common.settings.Passwords;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jdbi.v3.core.Jdbi;

/** Connects to MariaDB and MySQL; {@link MariaDbDataSource} creates the connections. */
final class MariaDbConnector implements Connector {

  private static final Pattern USE_AFFECTED_ROWS =
      Pattern.compile("[?&]useAffectedRows=(?!false\\b)", Pattern.CASE_INSENSITIVE);

  /** MariaDB 10 announces itself with the prefix 5.5.5, which a proxy may repeat. */
  private static final Pattern VERSION = Pattern.compile("(?:5\\.5\\.5-)?(\\d+)\\.(\\d+)\\.(\\d+)");

  /** The error of each driver for a login that needs the server's key. They have no code. */
  private static final Map<MySqlDriver, String> MISSING_PUBLIC_KEY =
      Map.of(
          MySqlDriver.MARIADB, "RSA public key is not available",
          MySqlDriver.CONNECTOR_J, "Public Key Retrieval is not allowed");

  private static final int UNKNOWN_DATABASE = 1049;
  private static final int UNKNOWN_TIME_ZONE = 1298;

  /**
   * ER_OPTION_PREVENTS_STATEMENT, ER_READ_ONLY_MODE and ER_RUN_HOOK_ERROR. A primary that is
   * demoted or leaves its group keeps its connections open, and only new ones can reach its
   * successor.
   */
  private static final Set<Integer> FORMER_PRIMARY_CODES = Set.of(1290, 1836, 3100);

  /**
   * The interval at which the pool pings idle connections. On MySQL, the idle-in-transaction
   * timeout is implemented with {@code wait_timeout}, which would also close connections that are
   * idle in the pool.
   */
  private static final Duration KEEP_ALIVE = Duration.ofSeconds(30);

  @Override
  public void check(DatabaseSettings settings) {
    if (USE_AFFECTED_ROWS.matcher(settings.url()).find()) {
      throw new ProgramException(
          ErrorCategory.CONFIGURATION,
          "--db \""
              + Passwords.masked(settings.url())
              + "\": with useAffectedRows a worker cannot tell a known message from a new one;"
              + " leave it out");
    }
  }

  @Override
  public void configure(HikariConfig pool, DatabaseSettings settings) {
    // The URL is only informational, because the data source creates the connections.
    pool.setJdbcUrl(settings.url());
    pool.setDataSource(new MariaDbDataSource(settings));
    pool.setKeepaliveTime(KEEP_ALIVE.toMillis());
    pool.setExceptionOverride(
        new ConnectionEviction(failure -> FORMER_PRIMARY_CODES.contains(failure.getErrorCode())));
  }

  /** Rejects old servers, which do not support {@code skip locked}. */
  @Override
  public void requireUsable(DatabaseSettings settings, Jdbi jdbi) {
    String version =
        jdbi.withHandle(handle -> handle.createQuery("select version()").mapTo(String.class).one());
    if (isTooOld(version)) {
      throw new ProgramException(
          ErrorCategory.CONFIGURATION,
          "the database "
              + settings
              + " has version "
              + version
              + "; Lanekeeper needs MariaDB 10.6 or MySQL 8.0.19, or a later one");
    }
  }

  static boolean isTooOld(String version) {
    Matcher numbers = VERSION.matcher(version);
    if (!numbers.find()) {
      return false;
    }
    int[] oldest = version.contains("MariaDB") ? new int[] {10, 6, 0} : new int[] {8, 0, 19};
    int[] found =
        IntStream.rangeClosed(1, 3).map(i -> Integer.parseInt(numbers.group(i))).toArray();
    return Arrays.compare(found, oldest) < 0;
  }

  @Override
  public Optional<ProgramException> explain(DatabaseSettings settings, SQLException refusal) {
    if (refusal.getErrorCode() == UNKNOWN_TIME_ZONE) {
      return Optional.of(
          DatabaseFailure.unknownTimeZone(
              settings,
              refusal,
              "load the server's time zone tables, with mysql_tzinfo_to_sql or mariadb-tzinfo-to-sql"));
    }
    if (refusal.getErrorCode() == GroupMember.ACCESS_DENIED) {
      return Optional.of(
          new ProgramException(
              ErrorCategory.CONFIGURATION,
              "the database "
                  + settings
                  + " cannot be used: "
                  + SqlFailures.firstLine(refusal.getMessage()),
              refusal));
    }
    for (Map.Entry<MySqlDriver, String> error : MISSING_PUBLIC_KEY.entrySet()) {
      if (Causes.of(refusal).stream()
          .anyMatch(cause -> String.valueOf(cause.getMessage()).contains(error.getValue()))) {
        return Optional.of(missingPublicKey(settings, error.getKey(), refusal));
      }
    }
    return refusal.getErrorCode() == UNKNOWN_DATABASE
        ? Optional.of(
            new ProgramException(
                ErrorCategory.CONFIGURATION,
                "the database of " + settings + " does not exist; create it: create database NAME",
                refusal))
        : Optional.empty();
  }

  private static ProgramException missingPublicKey(
      DatabaseSettings settings, MySqlDriver driver, SQLException refusal) {
    return new ProgramException(
        ErrorCategory.UNAVAILABLE,
        "the database "
            + settings
            + " accepts the password only over TLS, or encrypted with its RSA public key."
            + " For TLS, add ?"
            + driver.tlsOptions()
            + " to the URL of --db, with the certificate of the server's authority; MySQL creates"
            + " ca.pem in its data folder, see worker/docs/databases.md#mariadb-and-mysql. On a"
            + " network that you trust, add ?allowPublicKeyRetrieval=true instead. Write & for ?"
            + " after another option",
        refusal);
  }
}
