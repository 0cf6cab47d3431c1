package dev.lanekeeper.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.commons.io.FileUtils;

/** A {@link RestartableServer} with PostgreSQL. */
public final class RestartablePostgres implements RestartableServer {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final AtomicInteger NUMBER = new AtomicInteger();

  private final Path data;
  private final String program;
  private final int port;
  private Process process;

  private RestartablePostgres(Path data, String program, int port) throws IOException {
    this.data = data;
    this.program = program;
    this.port = port;
    this.process = launch();
  }

  /** Starts a server on a free port and a new data folder. */
  public static RestartablePostgres start() {
    try {
      Path data = Reaper.newFolder("lanekeeper-postgres");
      int port;
      String program;
      // EmbeddedPostgres unpacks the binaries and creates the data folder, but always disables
      // fsync.
      try (EmbeddedPostgres first =
          EmbeddedPostgres.builder().setDataDirectory(data).setCleanDataDirectory(false).start()) {
        port = first.getPort();
        long pid = Long.parseLong(Files.readAllLines(data.resolve("postmaster.pid")).get(0));
        program = ProcessHandle.of(pid).orElseThrow().info().command().orElseThrow();
      }
      RestartablePostgres server = new RestartablePostgres(data, program, port);
      server.awaitReady();
      return server;
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /**
   * Starts a server of the PostgreSQL that is installed on this machine, for tests with its tools.
   *
   * @param programs the folder of its programs
   */
  public static RestartablePostgres start(Path programs) throws IOException, InterruptedException {
    Path data = Reaper.newFolder("lanekeeper-postgres");
    List<String> create = new ArrayList<>(asUser());
    create.addAll(List.of(programs.resolve("initdb").toString(), "-D", data.toString()));
    create.addAll(List.of("-U", "postgres", "-A", "trust", "-E", "UTF8", "--no-locale"));
    Process process =
        new ProcessBuilder(create)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    assertThat(process.waitFor()).as("initdb").isZero();
    RestartablePostgres server =
        new RestartablePostgres(data, programs.resolve("postgres").toString(), Tool.freePort());
    server.awaitReady();
    return server;
  }

  /** Starts a streaming replica from a copy of this server's files. This server restarts. */
  public RestartablePostgres startReplica() throws IOException, InterruptedException {
    Path copy = Reaper.newFolder("lanekeeper-postgres");
    stopGracefully();
    FileUtils.copyDirectory(data.toFile(), copy.toFile());
    startAgain();
    Files.createFile(copy.resolve("standby.signal"));
    Files.writeString(
        copy.resolve("postgresql.auto.conf"),
        "primary_conninfo = 'host=127.0.0.1 user=postgres port=" + port + "'\n");
    RestartablePostgres replica = new RestartablePostgres(copy, program, Tool.freePort());
    replica.awaitReady();
    return replica;
  }

  @Override
  public DatabaseProduct product() {
    return DatabaseProduct.POSTGRESQL;
  }

  @Override
  public Path data() {
    return data;
  }

  public int port() {
    return port;
  }

  @Override
  public String newUrl() {
    String name = "ledger_" + NUMBER.incrementAndGet();
    try (Connection connection = connect();
        var statement = connection.createStatement()) {
      statement.execute("create database " + name);
      return url(name);
    } catch (SQLException failure) {
      throw new IllegalStateException(failure);
    }
  }

  @Override
  public void kill() throws InterruptedException {
    List<ProcessHandle> backends = process.descendants().toList();
    process.destroyForcibly().waitFor();
    backends.forEach(ProcessHandle::destroyForcibly);
    await().atMost(TIMEOUT).until(() -> backends.stream().noneMatch(ProcessHandle::isAlive));
  }

  /** SIGQUIT: the next start recovers from the log. */
  @Override
  public void stopImmediately() throws IOException, InterruptedException {
    new ProcessBuilder("kill", "-QUIT", Long.toString(process.pid())).start().waitFor();
    process.waitFor();
  }

  /** A smart shutdown (SIGTERM): it waits until the last client has disconnected. */
  public void stopGracefully() throws IOException, InterruptedException {
    new ProcessBuilder("kill", "-TERM", Long.toString(process.pid())).start().waitFor();
    assertThat(process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS))
        .as("all clients have disconnected")
        .isTrue();
  }

  @Override
  public void startAgain() {
    try {
      process = launch();
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
    awaitReady();
  }

  /** Returns a command prefix that drops root in a user namespace, as PostgreSQL refuses root. */
  private static List<String> asUser() {
    return System.getProperty("user.name").equals("root") ? List.of("unshare", "-U") : List.of();
  }

  private Process launch() throws IOException {
    StartedProcesses.add("PostgreSQL");
    List<String> command = new ArrayList<>(asUser());
    command.addAll(List.of(program, "-D", data.toString(), "-p", Integer.toString(port)));
    command.addAll(List.of("-c", "listen_addresses=127.0.0.1"));
    command.addAll(List.of("-c", "unix_socket_directories="));
    command.addAll(List.of("-c", "fsync=on"));
    return new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.appendTo(data.resolve("server.log").toFile()))
        .start();
  }

  private void awaitReady() {
    await()
        .atMost(TIMEOUT)
        .ignoreExceptions()
        .until(() -> {
          connect().close();
          return true;
        });
  }

  private Connection connect() throws SQLException {
    return DriverManager.getConnection(url("postgres"));
  }

  @Override
  public String url(String database) {
    return "jdbc:postgresql://127.0.0.1:" + port + "/" + database + "?user=postgres";
  }

  @Override
  public void close() {
    List<ProcessHandle> backends = process.descendants().toList();
    process.destroyForcibly();
    backends.forEach(ProcessHandle::destroyForcibly);
  }
}
