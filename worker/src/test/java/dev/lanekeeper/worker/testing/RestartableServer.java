package dev.lanekeeper.worker.testing;

import dev.lanekeeper.program.jdbc.DatabaseProduct;
import java.io.IOException;

/**
 * A dedicated database server that flushes its log to disk, and can be killed and restarted with
 * the same data and port. Closing it kills it. Not thread-safe.
 */
public interface RestartableServer extends AutoCloseable {

  /** Starts a server on a free port, with a new data folder. */
  static RestartableServer start(DatabaseProduct product) {
    return switch (product) {
      case POSTGRESQL -> RestartablePostgres.start();
      case MARIADB -> new RestartableMariaDb();
      case H2 -> throw new IllegalArgumentException("H2 has no server");
    };
  }

  DatabaseProduct product();

  /** Creates an empty database and returns its JDBC URL. */
  String newUrl();

  /** Returns the JDBC URL of a database on this server. */
  String url(String database);

  /** Sends SIGKILL to all server processes, as in a machine crash, and waits for them to exit. */
  void kill() throws IOException, InterruptedException;

  /** Stops the server without waiting for its clients. */
  void stopImmediately() throws IOException, InterruptedException;

  /**
   * Restarts after {@link #kill} or {@link #stopImmediately}, and waits until the server is ready.
   */
  void startAgain();

  @Override
  void close();
}
