package dev.lanekeeper.program.database;

import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.jdbc.SessionSettings;
import dev.lanekeeper.common.output.ShellWord;
import dev.lanekeeper.common.settings.Durations;
import dev.lanekeeper.common.settings.Passwords;
import dev.lanekeeper.common.settings.Problems;
import dev.lanekeeper.common.settings.SessionSettingsParser;
import dev.lanekeeper.program.help.InSection;
import dev.lanekeeper.program.help.Section;
import dev.lanekeeper.program.settings.Secret;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The picocli mixin for the connection to the database. Not modified after parsing. */
@InSection(Section.DATABASE)
public final class DatabaseOptions {
  @Option(
      names = "--db",
      paramLabel = "URL",
      defaultValue = "jdbc:h2:file:./data/lanekeeper",
      description =
          "The JDBC URL of H2, PostgreSQL, MariaDB or MySQL. For more than one worker, use a server: jdbc:postgresql://HOST/DATABASE or jdbc:mariadb://HOST/DATABASE. Default: ${DEFAULT-VALUE}.")
  private String url = "jdbc:h2:file:./data/lanekeeper";

  @Option(
      names = "--db-user",
      paramLabel = "NAME",
      description =
          "The database user. The password comes from LANEKEEPER_DB_PASSWORD, or from the file that LANEKEEPER_DB_PASSWORD_FILE names.")
  private @Nullable String user;

  @Option(
      names = "--schema",
      paramLabel = "NAME",
      description =
          "The schema for Lanekeeper's own tables on PostgreSQL; on MariaDB and MySQL another database of the same server. The command 'migrate' creates it. Use this option with every command. Handlers find their tables as before. Default: the first schema in the user's search path, or the database of the URL.")
  private @Nullable String schema;

  @Option(
      names = "--lock-timeout",
      paramLabel = "DURATION",
      defaultValue = SessionSettingsParser.DEFAULT_LOCK_TIMEOUT,
      description =
          "How long to wait for a row that another worker has locked. Increase it for slow handlers. Default: ${DEFAULT-VALUE}.")
  @InSection(Section.RARE)
  private Duration lockTimeout = Durations.parse(SessionSettingsParser.DEFAULT_LOCK_TIMEOUT);

  @Option(
      names = "--statement-timeout",
      paramLabel = "DURATION",
      defaultValue = SessionSettingsParser.DEFAULT_STATEMENT_TIMEOUT,
      description =
          "How long one SQL statement may take on a server. MySQL limits only queries. Default: ${DEFAULT-VALUE}.")
  @InSection(Section.RARE)
  private Duration statementTimeout =
      Durations.parse(SessionSettingsParser.DEFAULT_STATEMENT_TIMEOUT);

  @Option(
      names = "--idle-in-transaction-timeout",
      paramLabel = "DURATION",
      defaultValue = SessionSettingsParser.DEFAULT_IDLE_TIMEOUT,
      description =
          "How long a handler may run without an SQL statement on a server. If a worker hangs, its message group stays locked for this time. On the embedded H2, this is how long to wait for the only transaction. Default: ${DEFAULT-VALUE}.")
  @InSection(Section.RARE)
  private Duration idleInTransactionTimeout =
      Durations.parse(SessionSettingsParser.DEFAULT_IDLE_TIMEOUT);

  @Option(
      names = "--session-time-zone",
      paramLabel = "ZONE",
      description =
          "The time zone in which your own SQL runs: an offset such as +08:00, a name such as Asia/Shanghai, or 'keep' for the zone that server and driver choose. Lanekeeper's own times are always in UTC. Default: UTC.")
  @InSection(Section.RARE)
  private @Nullable String timeZone;

  @Option(
      names = "--db-sessions",
      paramLabel = "KIND",
      defaultValue = "auto",
      description =
          "Whether a pooler gives the database sessions to other clients too: shared, exclusive or auto. Shared sessions keep their settings, which costs round trips. With auto, PgBouncer is detected. Default: ${DEFAULT-VALUE}.")
  @InSection(Section.RARE)
  private SessionSharing sharing = SessionSharing.AUTO;

  /**
   * Returns the settings, with the password from the environment.
   *
   * @param poolSize the maximum number of connections
   * @throws ProgramException if the schema is invalid or a timeout is out of range. Zero is
   *     rejected, because it would disable the timeout
   */
  public DatabaseSettings settings(int poolSize, Map<String, String> environment) {
    new Problems()
        .collect(this::session)
        .require(
            schema == null || !isEmbedded(),
            "--schema is for a server; in the embedded H2 all tables are in one schema, so leave it out")
        .collect(() -> Secret.DB_PASSWORD.read(environment))
        .throwIfAny();
    return new DatabaseSettings(
        url,
        session().schema(),
        Optional.ofNullable(user),
        () -> Secret.DB_PASSWORD.read(environment),
        poolSize,
        lockTimeout,
        statementTimeout,
        idleInTransactionTimeout,
        session().timeZone(),
        sharing);
  }

  private SessionSettings session() {
    return SessionSettingsParser.parse(
        schema, timeZone, lockTimeout, statementTimeout, idleInTransactionTimeout);
  }

  public String url() {
    return url;
  }

  public Duration lockTimeout() {
    return lockTimeout;
  }

  public Duration statementTimeout() {
    return statementTimeout;
  }

  /**
   * Returns the options that select the same database in a suggested command line. Values are
   * quoted for a shell, and a password in the URL is masked.
   */
  public String flags() {
    return "--db "
        + ShellWord.of(Passwords.masked(url))
        + (user == null ? "" : " --db-user " + ShellWord.of(user))
        + (schema == null ? "" : " --schema " + ShellWord.of(schema))
        + (sharing == SessionSharing.SHARED ? " --db-sessions shared" : "")
        + (timeZone == null ? "" : " --session-time-zone " + ShellWord.of(timeZone));
  }

  /** Returns whether the URL names an embedded database. */
  public boolean isEmbedded() {
    return DatabaseProduct.ofUrl(url).filter(DatabaseProduct.H2::equals).isPresent();
  }
}
