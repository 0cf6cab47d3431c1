package dev.lanekeeper.testing;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/** A PgBouncer in front of a test's PostgreSQL. The test is skipped if it is not installed. */
public final class PgBouncer implements AutoCloseable {
  private static final Path PROGRAM = Path.of("/usr/sbin/pgbouncer");

  /** Leaves out the parameters that PgBouncer itself sets for each client. */
  private static final String SESSION_STATE =
      """
      select name || '=' || setting from pg_settings
       where source = 'session' and name not in ('application_name', 'DateStyle', 'TimeZone')
      union all select 'prepared: ' || statement from pg_prepared_statements
      union all select 'lock: ' || objid from pg_locks where locktype = 'advisory' and pid = pg_backend_pid()
      """;

  private final Process process;
  private final String url;
  private final int sessions;

  private PgBouncer(Process process, String url, int sessions) {
    this.process = process;
    this.url = url;
    this.sessions = sessions;
  }

  /** Starts a pooler that rotates through the given number of server sessions. */
  public static PgBouncer start(
      Path folder, String serverUrl, String mode, int sessions, String... furtherSettings)
      throws IOException {
    TestOptions.require(Files.exists(PROGRAM), "the package pgbouncer");
    int port = Tool.freePort();
    Path settings = folder.resolve("pgbouncer.ini");
    Files.writeString(
        settings,
        """
        [databases]
        * = host=127.0.0.1 port=%d user=postgres
        [pgbouncer]
        listen_addr = 127.0.0.1
        listen_port = %d
        unix_socket_dir =
        auth_type = any
        pool_mode = %s
        default_pool_size = %d
        server_round_robin = 1
        %s
        """
            .formatted(
                URI.create(serverUrl.substring("jdbc:".length())).getPort(),
                port,
                mode,
                sessions,
                String.join("\n", furtherSettings)));
    List<String> command =
        System.getProperty("user.name").equals("root")
            ? List.of(PROGRAM.toString(), "-u", "nobody", settings.toString())
            : List.of(PROGRAM.toString(), settings.toString());
    Path log = folder.resolve("pgbouncer.log");
    Process process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    Reaper.add(process);
    await()
        .atMost(Duration.ofSeconds(30))
        .until(() -> Files.readString(log).contains("process up"));
    return new PgBouncer(
        process, serverUrl.replaceFirst("//[^/]+/", "//127.0.0.1:" + port + "/"), sessions);
  }

  public String url() {
    return url;
  }

  /** Returns access for an application that uses the same pooler. */
  public Jdbi application() {
    return Jdbi.create(url + "&prepareThreshold=0");
  }

  /** Returns the settings, prepared statements and locks that clients have left in any session. */
  public List<String> leftBehind() {
    List<Handle> handles = Stream.generate(application()::open).limit(sessions).toList();
    try {
      return handles.stream()
          .flatMap(handle -> handle.begin().select(SESSION_STATE).mapTo(String.class).stream())
          .toList();
    } finally {
      handles.forEach(handle -> handle.rollback().close());
    }
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
