package dev.lanekeeper.worker.testing;

import dev.lanekeeper.program.jdbc.Engine;
import java.io.IOException;

/**
 * A database server of the test's own that forces its log to the disk, and can be killed and
 * started again on the same data and port. Closing it kills it. Not thread-safe.
 */
public interface RestartableServer extends AutoCloseable {

  /** Starts one on a free port, with new data. */
  static RestartableServer start(Engine engine) {
    return switch (engine) {
      case POSTGRESQL -> RestartablePostgres.start();
      case MARIADB -> new RestartableMariaDb();
      case H2 -> throw new IllegalArgumentException("H2 has no server");
    };
  }

  Engine engine();

  /** A JDBC URL of a new and empty database. */
  String newUrl();

  /** Returns the JDBC URL of a database on this server. */
  String url(String database);

  /** SIGKILL to all its processes, as when the machine dies; returns when they are gone. */
  void kill() throws IOException, InterruptedException;

  /** Stops it without waiting for its clients. */
  void stopImmediately() throws IOException, InterruptedException;

  /** Starts it again after {@link #kill} or {@link #stopImmediately}; returns when it answers. */
  void startAgain();

  @Override
  void close();
}
