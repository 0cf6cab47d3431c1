package dev.lanekeeper.producer.relay;

import dev.lanekeeper.program.ExitCode;
import dev.lanekeeper.program.ProgramException;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.program.database.DatabaseSettings;
import dev.lanekeeper.program.output.ShellCommand;
import dev.lanekeeper.program.settings.Passwords;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.HandleCallback;
import org.jdbi.v3.core.JdbiException;
import org.jspecify.annotations.Nullable;

/**
 * The connection to the outbox database. It is reopened after a failure, because the port of an
 * embedded database changes when its worker restarts. Not thread-safe.
 */
public final class OutboxDatabase implements AutoCloseable {
  private static final String PROBE =
      """
      select count(*)
        from outbox_relay
      """;

  private final DatabaseSettings settings;
  private @Nullable Database openDatabase;

  public OutboxDatabase(DatabaseSettings settings) {
    this.settings = settings;
  }

  /**
   * Verifies that the outbox exists, without creating an embedded database.
   *
   * @throws ProgramException if there is no outbox
   */
  public void requireOutbox() {
    if (Database.isYetToBeMade(settings.url())) {
      throw noOutbox(null);
    }
    try {
      withHandle(handle -> handle.createQuery(PROBE).mapTo(Long.class).one());
    } catch (JdbiException failure) {
      throw noOutbox(failure);
    }
  }

  private ProgramException noOutbox(@Nullable Throwable cause) {
    return new ProgramException(
        ExitCode.CONFIGURATION,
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

  /**
   * Runs a callback with a handle, opening the database if necessary.
   *
   * @throws ProgramException if the database is unreachable
   * @throws JdbiException if a statement fails
   */
  public <T, X extends Exception> T withHandle(HandleCallback<T, X> callback) throws X {
    Database database = openDatabase == null ? Database.openShared(settings) : openDatabase;
    openDatabase = database;
    return database.jdbi().withHandle(callback);
  }

  /** A database operation. */
  interface Work<T> {
    T run(Handle handle);
  }

  /**
   * Runs an operation for a caller that retries during an outage.
   *
   * @throws UnreachableException if the database cannot be opened
   * @throws JdbiException if a statement fails
   */
  <T> T execute(Work<T> work) throws UnreachableException {
    try {
      return withHandle(work::run);
    } catch (ProgramException failure) {
      throw new UnreachableException(failure);
    }
  }

  /** Discards a possibly broken connection. The next operation opens a new one. */
  void reopen() {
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
