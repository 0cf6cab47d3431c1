package dev.lanekeeper.testing;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.io.FileUtils;
import org.jspecify.annotations.Nullable;

/**
 * Runs the installed MySQL on loopback with a new data folder. The test is skipped if MySQL is not
 * installed. The server stops when it is closed or this JVM exits.
 */
public final class MySqlServer implements AutoCloseable {
  private static @Nullable MySqlServer shared;

  private final Path folder;
  private final Process process;
  private final int port;

  private MySqlServer(Path folder, Process process, int port) {
    this.folder = folder;
    this.process = process;
    this.port = port;
  }

  /**
   * Starts a server on a free port and waits until it accepts connections.
   *
   * @param arguments server settings, such as {@code --sync-binlog=0}
   */
  public static MySqlServer start(String... arguments) throws IOException, InterruptedException {
    return start(Tool.freePort(), arguments);
  }

  static MySqlServer start(int port, String... arguments) throws IOException, InterruptedException {
    Tool program = program();
    Path folder = Reaper.newFolder("lanekeeper-mysql");
    String user = "--user=" + System.getProperty("user.name");
    String data = "--datadir=" + folder.resolve("mysql");
    program.run(folder, "--no-defaults", "--initialize-insecure", user, data);
    List<String> all =
        new ArrayList<>(
            List.of(
                "--no-defaults",
                user,
                data,
                "--port=" + port,
                "--bind-address=127.0.0.1",
                "--socket=socket", // Relative to the data folder.
                "--mysqlx=OFF",
                "--character-set-server=utf8mb4")); // The default varies by package.
    all.addAll(List.of(arguments));
    Process process = program.start(folder, all.toArray(String[]::new));
    StartedProcesses.add("MySQL");
    MySqlServer server = new MySqlServer(folder, process, port);
    await()
        .atMost(Duration.ofMinutes(2))
        .ignoreExceptionsInstanceOf(SQLException.class)
        .until(server::acceptsConnections);
    return server;
  }

  /** Skips the program of the same name that MariaDB's packages install. */
  private static Tool program() throws IOException, InterruptedException {
    List<Tool> found = new ArrayList<>();
    for (Tool candidate : Tool.allOnThePath("mysqld")) {
      if (!candidate.run(Path.of("."), "--version").contains("MariaDB")) {
        found.add(candidate);
      }
    }
    TestOptions.require(!found.isEmpty(), "MySQL's mysqld on the path (package mysql-server)");
    return found.get(0);
  }

  /** Returns a server with default settings that the tests of this JVM share. Do not close it. */
  public static synchronized MySqlServer shared() throws IOException, InterruptedException {
    if (shared == null) {
      shared = start();
    }
    return shared;
  }

  private boolean acceptsConnections() throws SQLException {
    if (!process.isAlive()) {
      throw new IllegalStateException("MySQL ended with " + process.exitValue());
    }
    DriverManager.getConnection(url("mysql", "")).close();
    return true;
  }

  /**
   * Returns the JDBC URL of a database.
   *
   * @param driver {@code mysql} or {@code mariadb}
   */
  public String url(String driver, String database) {
    return "jdbc:" + driver + "://127.0.0.1:" + port + "/" + database + MariaDbProcess.LOGIN;
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
    FileUtils.deleteQuietly(folder.toFile());
  }
}
