package dev.lanekeeper.testing;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;

/** A PostgreSQL with new data, which ends with this JVM. Thread-safe. */
public final class PostgresProcess {
  private final EmbeddedPostgres server;

  private PostgresProcess(EmbeddedPostgres server) {
    this.server = server;
  }

  /** Starts one on a free port; returns when it answers. */
  public static PostgresProcess launch() {
    try {
      Path data = Files.createTempDirectory("lanekeeper-postgres");
      EmbeddedPostgres server =
          EmbeddedPostgres.builder()
              .setDataDirectory(data)
              .setCleanDataDirectory(false)
              .setRegisterShutdownHook(false)
              // Autovacuum would start a process for each of the hundreds of databases, every
              // minute.
              .setServerConfig("autovacuum", "off")
              .setServerConfig("full_page_writes", "off")
              .setServerConfig("wal_level", "minimal")
              .setServerConfig("max_wal_senders", "0")
              .start();
      StartedProcesses.add("PostgreSQL");
      Runtime.getRuntime().addShutdownHook(new Thread(() -> end(server, data)));
      return new PostgresProcess(server);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /**
   * Makes a database; returns its JDBC URL.
   *
   * @param template the database that it is a copy of
   */
  public String create(String name, String template) {
    try (var connection = server.getPostgresDatabase().getConnection();
        var statement = connection.createStatement()) {
      statement.execute("create database " + name + " template " + template);
      return server.getJdbcUrl("postgres", name);
    } catch (SQLException failure) {
      throw new IllegalStateException(failure);
    }
  }

  /**
   * Leaves the files to another process: each database has hundreds, and to delete them all takes
   * longer than Surefire waits for a JVM to end.
   */
  private static void end(EmbeddedPostgres server, Path data) {
    try {
      server.close();
      new ProcessBuilder("rm", "-rf", data.toString()).start();
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
