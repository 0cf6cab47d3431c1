package dev.lanekeeper.outbox;

import dev.lanekeeper.testing.MariaDbProcess;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import org.jspecify.annotations.Nullable;

/** A MariaDB for the tests of one JVM, which does not wait for the disk. Thread-safe. */
final class TestMariaDb {
  private static @Nullable MariaDbProcess running;

  private TestMariaDb() {}

  /** Makes an empty database; returns its JDBC URL. */
  static synchronized String create(String name) {
    MariaDbProcess server =
        running == null
            ? MariaDbProcess.launch(
                "--innodb-flush-log-at-trx-commit=0", "--innodb-log-file-size=16M")
            : running;
    running = server;
    try (Connection connection = DriverManager.getConnection(server.url(""));
        Statement statement = connection.createStatement()) {
      statement.execute("create database " + name + " character set utf8mb4");
      return server.url(name);
    } catch (SQLException failure) {
      throw new IllegalStateException(failure);
    }
  }
}
