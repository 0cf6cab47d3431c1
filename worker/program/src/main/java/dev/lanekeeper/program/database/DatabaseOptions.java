package dev.lanekeeper.program.database;

import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.jdbc.SessionSettings;
import dev.lanekeeper.common.output.ShellWord;
import dev.lanekeeper.common.settings.ConnectionSettings;
import dev.lanekeeper.common.settings.Passwords;
import dev.lanekeeper.common.settings.Problems;
import dev.lanekeeper.common.settings.Section;
import dev.lanekeeper.common.settings.SessionSettingsParser;
import dev.lanekeeper.common.settings.Setting;
import dev.lanekeeper.program.help.InSection;
import dev.lanekeeper.program.settings.Secret;
import dev.lanekeeper.program.settings.SettingOptions;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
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

  @Mixin private CommandSpec sessionOptions = SettingOptions.mixin(ConnectionSettings.SESSION);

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
            !given().containsKey(ConnectionSettings.SCHEMA) || !isEmbedded(),
            "--schema is for a server; in the embedded H2 all tables are in one schema, so leave it out")
        .collect(() -> Secret.DB_PASSWORD.read(environment))
        .throwIfAny();
    return new DatabaseSettings(
        url,
        session().schema(),
        Optional.ofNullable(user),
        () -> Secret.DB_PASSWORD.read(environment),
        poolSize,
        lockTimeout(),
        statementTimeout(),
        ConnectionSettings.IDLE_IN_TRANSACTION_TIMEOUT.get(given()),
        session().timeZone(),
        sharing);
  }

  private SessionSettings session() {
    return SessionSettingsParser.parse(given());
  }

  private Map<Setting<?>, String> given() {
    return SettingOptions.given(sessionOptions, ConnectionSettings.SESSION);
  }

  public String url() {
    return url;
  }

  public Duration lockTimeout() {
    return ConnectionSettings.LOCK_TIMEOUT.get(given());
  }

  public Duration statementTimeout() {
    return ConnectionSettings.STATEMENT_TIMEOUT.get(given());
  }

  /**
   * Returns the options that select the same database in a suggested command line. Values are
   * quoted for a shell, and a password in the URL is masked.
   */
  public String flags() {
    String schema = given().get(ConnectionSettings.SCHEMA);
    String timeZone = given().get(ConnectionSettings.SESSION_TIME_ZONE);
    return "--db "
        + ShellWord.of(Passwords.masked(url))
        + (user == null ? "" : " --db-user " + ShellWord.of(user))
        + (schema == null ? "" : " --schema " + ShellWord.of(schema))
        + (sharing == SessionSharing.SHARED ? " --db-sessions shared" : "")
        + (timeZone == null ? "" : " --session-time-zone " + ShellWord.of(timeZone));
  }

  /** Returns the database that a URL of MariaDB or MySQL names, or an empty string for none. */
  public Optional<String> mariaDbDatabase() {
    return DatabaseProduct.ofUrl(url)
        .filter(DatabaseProduct.MARIADB::equals)
        .map(_ -> url.replaceFirst("\\?.*", "").replaceFirst("^.*?//[^/]*/?", ""));
  }

  /** Returns whether the URL names an embedded database. */
  public boolean isEmbedded() {
    return DatabaseProduct.ofUrl(url).filter(DatabaseProduct.H2::equals).isPresent();
  }
}
