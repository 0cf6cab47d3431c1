package dev.lanekeeper.testing;

import ch.vorburger.exec.ManagedProcessException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.atomic.AtomicInteger;

/** A MariaDB {@link RestartableServer}, which flushes on commit unless configured otherwise. */
final class RestartableMariaDb implements RestartableServer {
  private static final AtomicInteger NUMBER = new AtomicInteger();

  private final MariaDbProcess process;

  RestartableMariaDb(String... arguments) {
    process = MariaDbProcess.launch(arguments);
  }

  @Override
  public String url(String database) {
    return process.url(database);
  }

  @Override
  public DatabaseProduct product() {
    return DatabaseProduct.MARIADB;
  }

  @Override
  public Path data() {
    return process.getConfiguration().getDataDir().toPath();
  }

  @Override
  public String newUrl() {
    String name = "ledger_" + NUMBER.incrementAndGet();
    try (Connection connection = DriverManager.getConnection(process.url(""));
        Statement statement = connection.createStatement()) {
      statement.execute("create database " + name + " character set utf8mb4");
      return process.url(name);
    } catch (SQLException failure) {
      throw new IllegalStateException(failure);
    }
  }

  @Override
  public void kill() throws IOException {
    process.kill();
  }

  @Override
  public void stopImmediately() {
    try {
      process.stop();
    } catch (ManagedProcessException failure) {
      throw new IllegalStateException(failure);
    }
  }

  @Override
  public void startAgain() {
    try {
      StartedProcesses.add("MariaDB");
      process.start();
    } catch (ManagedProcessException failure) {
      throw new IllegalStateException(failure);
    }
  }

  @Override
  public void close() {
    try {
      kill();
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
