package dev.lanekeeper.producer.cli;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.common.output.ShellCommand;
import dev.lanekeeper.common.settings.Passwords;
import dev.lanekeeper.outbox.OutboxDatabase;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.program.database.DatabaseSettings;
import org.jdbi.v3.core.JdbiException;
import org.jspecify.annotations.Nullable;

/**
 * The connection to the outbox database. It is reopened after a failure, because an embedded H2
 * database is served by a worker process, whose port changes on restart. Not thread-safe.
 */
public final class ReconnectingOutbox implements OutboxDatabase, AutoCloseable {

  private final DatabaseSettings settings;
  private @Nullable Database openDatabase;

  public ReconnectingOutbox(DatabaseSettings settings) {
    this.settings = settings;
  }

  /**
   * Verifies that the outbox exists, without creating an embedded database.
   *
   * @throws ProgramException if there is no outbox
   */
  public void requireOutbox() {
    if (Database.isMissingEmbeddedFile(settings.url())) {
      throw noOutbox(null);
    }
    try {
      probe();
    } catch (JdbiException failure) {
      throw noOutbox(failure);
    }
  }

  private ProgramException noOutbox(@Nullable Throwable cause) {
    return new ProgramException(
        ErrorCategory.CONFIGURATION,
        "the database "
            + settings
            + " has no outbox; create it: "
            + migrate()
            + " ; or with sql/common/V5__outbox.sql",
        cause);
  }

  private ShellCommand migrate() {
    ShellCommand migrate =
        ShellCommand.of("java -jar worker.jar migrate")
            .option("--db", Passwords.masked(settings.url()));
    return settings.user().map(user -> migrate.option("--db-user", user)).orElse(migrate);
  }

  @Override
  public SqlDatabase open() {
    if (openDatabase == null) {
      openDatabase = Database.openShared(settings);
    }
    return openDatabase;
  }

  @Override
  public void invalidate() {
    close();
  }

  @Override
  public void close() {
    if (openDatabase != null) {
      openDatabase.close();
      openDatabase = null;
    }
  }
}
