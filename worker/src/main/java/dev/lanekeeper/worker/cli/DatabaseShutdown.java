package dev.lanekeeper.worker.cli;

import dev.lanekeeper.common.broker.BoundedClose;
import dev.lanekeeper.program.database.Database;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Closes the database of a stopping worker, even if a handler is still running. */
final class DatabaseShutdown {
  private static final Logger log = LoggerFactory.getLogger(DatabaseShutdown.class);
  private final Database database;

  DatabaseShutdown(Database database) {
    this.database = database;
  }

  /**
   * Closes the database.
   *
   * @param drained whether all handlers have finished; otherwise their transactions roll back
   * @param limit the maximum time to wait
   */
  void close(boolean drained, Duration limit) {
    boolean inTime =
        BoundedClose.close(
            () -> {
              if (drained) {
                database.close();
              } else {
                database.abort();
              }
            },
            limit);
    if (!inTime) {
      log.debug("connections are still open: they end with the process");
    }
  }
}
