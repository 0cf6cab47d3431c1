package dev.lanekeeper.benchmark.environment;

import dev.lanekeeper.common.jdbc.SessionTimeZone;
import dev.lanekeeper.core.schema.Schema;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.program.database.DatabaseSettings;
import dev.lanekeeper.program.database.SessionSharing;
import java.time.Duration;
import java.util.Optional;

/**
 * Opens the database of the sample ledger with the worker's default connection settings. Stateless.
 */
public final class LedgerDatabase {
  /** The number of connections that a worker has in addition to those of its handlers. */
  private static final int SPARE_CONNECTIONS = 3;

  private LedgerDatabase() {}

  /**
   * Opens a database.
   *
   * @param concurrency how many handlers use it at once
   */
  public static Database open(String url, int concurrency) {
    return Database.open(
        new DatabaseSettings(
            url,
            Optional.empty(),
            Optional.empty(),
            Optional::empty,
            concurrency + SPARE_CONNECTIONS,
            Duration.ofSeconds(5),
            Duration.ofSeconds(30),
            Duration.ofSeconds(60),
            SessionTimeZone.DEFAULT,
            SessionSharing.AUTO));
  }

  static void createTables(String url) {
    try (Database database = open(url, 1)) {
      new Schema(database).migrate();
    }
  }
}
