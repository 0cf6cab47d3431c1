package dev.lanekeeper.testing;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.stream.Stream;
import org.apache.commons.io.FileUtils;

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

  /** Returns the folder that contains the server's data. */
  Path data();

  /** Kills the server, copies its data, and starts it again. Returns the copy. */
  default Path backUp() throws IOException, InterruptedException {
    Path backup = data().resolveSibling(data().getFileName() + ".backup");
    kill();
    copy(data(), backup);
    startAgain();
    return backup;
  }

  /** Kills the server, and starts it on the result of {@link #backUp}. */
  default void restore(Path backup) throws IOException, InterruptedException {
    kill();
    FileUtils.deleteDirectory(data().toFile());
    Files.move(backup, data());
    startAgain();
  }

  /** Keeps permissions, which PostgreSQL checks, and skips over sockets. */
  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file :
          files.filter(path -> Files.isDirectory(path) || Files.isRegularFile(path)).toList()) {
        Files.copy(file, to.resolve(from.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
  }

  @Override
  void close();
}
