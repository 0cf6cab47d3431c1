package dev.lanekeeper.worker.released;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.ClosedPort;
import dev.lanekeeper.testing.InProcessCommands;
import dev.lanekeeper.testing.ProgramResult;
import dev.lanekeeper.testing.TestDatabases;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Follows the upgrade steps with the settings files of the last release. Only {@code config check},
 * which connects to nothing, gets the names of their servers.
 */
class ReleasedSettingsTest {
  private static final ReleasedDatabase RELEASE = new ReleasedDatabase("1.2.0");

  /** Answers that keep what the release did. */
  private static final Map<String, String> ANSWERS =
      Map.of("name-server", "none", "tls-verify", "false", "session-time-zone", "UTC");

  @TempDir private Path folder = Path.of("");

  @ParameterizedTest
  @CsvSource({
    "getting-started, ''",
    "wallet, session-time-zone",
    "points, session-time-zone",
    "kubernetes, tls-ca tls-verify tls",
    "systemd, tls-ca tls-verify tls name-server",
    "own-servers, tls-ca tls-verify tls session-time-zone"
  })
  void sampleIsCompleteWithThePrintedLines(String sample, String expectedKeys) throws IOException {
    String settings;
    try (InputStream file = RELEASE.resource("settings/" + sample + ".properties")) {
      settings = new String(file.readAllBytes(), UTF_8);
    }

    List<String> keys = keysToPaste(run("config check", settings).stderr());
    String answers =
        keys.stream()
            .filter(ANSWERS::containsKey)
            .map(key -> key + " = " + ANSWERS.get(key) + "\n")
            .collect(Collectors.joining());
    ProgramResult again = run("config check", settings + answers);

    assertThat(String.join(" ", keys)).isEqualTo(expectedKeys);
    assertThat(again.exitCode()).as(again.stderr()).isZero();
    assertThat(keysToPaste(again.stderr())).isEmpty();
  }

  @Test
  void oneRunPrintsTheRemovedNamesAndAllDecisions() throws IOException {
    ProgramResult check =
        run(
            "config check",
            """
            endpoints = proxy.example:8081
            admin-endpoint = mq.example:9876
            watchdog = 1m
            topic = shop
            db = jdbc:mariadb://db.example/shop
            schema = lanekeeper
            """);

    assertThat(check.exitCode()).isEqualTo(78);
    assertThat(check.stderr())
        .contains("'admin-endpoint'; it was removed", "'watchdog'; it was removed");
    assertThat(check.stderr().lines())
        .filteredOn(line -> line.startsWith("    name-server"))
        .containsExactly("    name-server = mq.example:9876");
    assertThat(keysToPaste(check.stderr()))
        .containsExactlyInAnyOrder(
            "tls-ca",
            "tls-verify",
            "tls",
            "name-server",
            "handler",
            "session-time-zone",
            "backed-up-together");
  }

  @Test
  void removedNameBesideItsSuccessorNeedsNoNewLine() throws IOException {
    ProgramResult check =
        run("config check", "admin-endpoint = 127.0.0.1:1\nname-server = 127.0.0.1:2");

    assertThat(check.exitCode()).isEqualTo(78);
    assertThat(keysToPaste(check.stderr())).isEmpty();
  }

  @Test
  void doctorAsksBeforeTheMigrationAndChangesNothing() throws Exception {
    String url = RELEASE.copy(DatabaseProduct.POSTGRESQL, folder);
    Jdbi jdbi = Jdbi.create(url);
    String name = TestDatabases.query(jdbi, "select current_database()").getFirst();
    jdbi.useHandle(handle -> {
      handle.execute("alter database " + name + " set timezone = 'Asia/Shanghai'");
      handle.execute("update consumer_rule set setting = 'message' where name = 'group-key'");
    });
    List<String> before = rows(jdbi);

    try (ClosedPort proxy = new ClosedPort()) {
      String settings =
          "group = on-postgresql\nhandler = Shop.java\ndb = %s\nendpoints = %s"
              .formatted(url, proxy.address());

      assertThat(keysToPaste(run("config check", settings).stderr()))
          .containsExactly("session-time-zone");
      assertThat(run("doctor", settings).stdout())
          .contains("session-time-zone = Asia/Shanghai")
          .containsPattern("group-key[ =]+message");
    }

    assertThat(rows(jdbi)).isNotEmpty().isEqualTo(before);
  }

  /** Returns the name and the rows of each table. */
  private static List<String> rows(Jdbi jdbi) {
    return TestDatabases.query(
        jdbi,
        """
        select tablename || query_to_xml(format('table %I', tablename), true, false, '')
          from pg_tables where schemaname = 'public' order by tablename
        """);
  }

  private ProgramResult run(String command, String settings) throws IOException {
    Path file = Files.writeString(folder.resolve("worker.properties"), settings);
    return InProcessCommands.worker(List.of((command + " --config=" + file).split(" ", -1)));
  }

  private static List<String> keysToPaste(String output) {
    return output
        .lines()
        .filter(line -> line.matches(" {4}[^ #].*"))
        .map(line -> line.strip().replaceFirst(" = .*", ""))
        .distinct()
        .toList();
  }
}
