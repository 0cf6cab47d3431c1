package dev.lanekeeper.testing;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;

/** A PostgreSQL with new data, which ends with this JVM. Thread-safe. */
public final class PostgresProcess {
  /** Older databases are dropped, except templates. Set it only if tests run one at a time. */
  private static final int MAX_DATABASES =
      Integer.getInteger("test.kept-databases", Integer.MAX_VALUE);

  private final EmbeddedPostgres server;
  private final Deque<String> databases = new ArrayDeque<>();

  private PostgresProcess(EmbeddedPostgres server) {
    this.server = server;
  }

  /** Starts one on a free port; returns when it answers. */
  public static PostgresProcess launch() {
    try {
      Path data = Reaper.newFolder("lanekeeper-postgres");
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
  public synchronized String create(String name, String template) {
    try (var connection = server.getPostgresDatabase().getConnection();
        var statement = connection.createStatement()) {
      // Copying the files takes less than half the time of the newer default, which logs each page.
      String strategy =
          connection.getMetaData().getDatabaseMajorVersion() < 15 ? "" : " strategy file_copy";
      statement.execute("create database " + name + " template " + template + strategy);
      databases.remove(template);
      databases.add(name);
      if (databases.size() > MAX_DATABASES) {
        statement.execute("drop database " + databases.remove() + " with (force)");
      }
      return server.getJdbcUrl("postgres", name);
    } catch (SQLException failure) {
      throw new IllegalStateException(failure);
    }
  }

  /** Makes an empty database with an encoding such as {@code WIN1252}; returns its JDBC URL. */
  public String createWithEncoding(String name, String encoding) {
    return create(name, "template0 locale 'C' encoding '" + encoding + "'");
  }
}
