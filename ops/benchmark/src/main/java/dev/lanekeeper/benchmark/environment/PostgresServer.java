package dev.lanekeeper.benchmark.environment;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jdbi.v3.core.Jdbi;

/** A PostgreSQL server that the benchmark starts. */
final class PostgresServer implements DatabaseServer {
  /**
   * Durability must be enabled explicitly, because the embedded server disables fsync and
   * synchronous_commit by default.
   */
  private static final List<String> DURABILITY_SETTINGS =
      List.of("fsync", "synchronous_commit", "full_page_writes");

  private final EmbeddedPostgres server;
  private final ProcessHandle process;
  private final Jdbi admin;

  private PostgresServer(EmbeddedPostgres server, ProcessHandle process) {
    this.server = server;
    this.process = process;
    this.admin = Jdbi.create(server.getPostgresDatabase());
  }

  static PostgresServer start(Path data) throws IOException {
    EmbeddedPostgres.Builder builder =
        EmbeddedPostgres.builder()
            .setDataDirectory(data)
            .setServerConfig("max_connections", "1000")
            .setServerConfig("track_commit_timestamp", "on");
    DURABILITY_SETTINGS.forEach(setting -> builder.setServerConfig(setting, "on"));
    EmbeddedPostgres started = builder.start();
    long pid = Long.parseLong(Files.readAllLines(data.resolve("postmaster.pid")).getFirst());
    PostgresServer server = new PostgresServer(started, ProcessHandle.of(pid).orElseThrow());
    for (String setting : DURABILITY_SETTINGS) {
      if (!server.show(setting).equals("on")) {
        throw new IllegalStateException("PostgreSQL runs without " + setting);
      }
    }
    return server;
  }

  private String show(String setting) {
    return admin.withHandle(
        handle -> handle.createQuery("show " + setting).mapTo(String.class).one());
  }

  private void execute(String sql) {
    admin.useHandle(handle -> handle.execute(sql));
  }

  @Override
  public String create(String database) {
    execute("create database " + database);
    return "jdbc:postgresql://127.0.0.1:" + server.getPort() + "/" + database + "?user=postgres";
  }

  @Override
  public void drop(String database) {
    execute("drop database " + database + " with (force)");
  }

  ProcessHandle process() {
    return process;
  }

  @Override
  public double cpuSeconds() throws IOException {
    return MachineUsage.cpuSeconds(process);
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
