package dev.lanekeeper.worker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.ClosedPort;
import dev.lanekeeper.testing.InProcessCommands;
import dev.lanekeeper.testing.Messages;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.ProgramResult;
import dev.lanekeeper.testing.TestDatabases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.TimeZone;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Only {@code config check}, which connects to nothing, gets the names of remote servers. */
@Isolated("changes the JVM's time zone")
class DecisionsTest {
  private final TimeZone jvmZone = TimeZone.getDefault();

  @TempDir private Path folder = Path.of("");

  @BeforeEach
  void useUtc() {
    useZone("UTC");
  }

  @AfterEach
  void restoreZone() {
    TimeZone.setDefault(jvmZone);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          topic=ledger                                           | ''
          topic=shop                                             | handler = Shop.java; handler = ledger
          topic=shop; handler=ledger                             | ''
          topic=ledger,shop                                      | topics.shop.handler = Shop.java; topics.shop.handler = ledger
          topic=ledger,shop; topics.shop.handler=ledger          | ''
          endpoints=proxy.example:8081; tls=false                | name-server = HOST:9876; name-server = none
          endpoints=proxy.example:8081; tls=false; name-server=none | ''
          endpoints=proxy.example:8081; tls-verify=false; name-server=mq.example:9876 | ''
          handler=http; http-url=https://shop.example/           | on-unknown-effect = again; on-unknown-effect = park
          handler=http; http-url=https://shop.example/; on-unknown-effect=park | ''
          topic=ledger,shop; topics.shop.handler=http; http-url=https://shop.example/ | topics.shop.on-unknown-effect = again; topics.shop.on-unknown-effect = park
          topic=ledger,shop; topics.shop.handler=http; http-url=https://shop.example/; topics.shop.on-unknown-effect=again | ''
          db=jdbc:mysql://db.example/shop; schema=own            | backed-up-together = true
          db=jdbc:mariadb://db.example/shop; schema=own; backed-up-together=true | ''
          db=jdbc:mariadb://db.example/shop?sslMode=trust; schema=shop | ''
          db=jdbc:postgresql://db.example/shop; schema=own       | ''
          """)
  void configCheckPrintsTheLinesThatAFileNeeds(String settings, String lines) throws IOException {
    ProgramResult check = run("config check", settings);

    assertThat(linesToPaste(check.stderr())).isEqualTo(lines);
    assertThat(check.exitCode()).as(check.stderr()).isEqualTo(lines.isEmpty() ? 0 : 78);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Asia/Shanghai | handler=Shop.java                        | session-time-zone = +08:00; session-time-zone = UTC
          Europe/London | handler=Shop.java                        | session-time-zone = Europe/London; session-time-zone = UTC
          Asia/Shanghai | handler=Shop.java; session-time-zone=UTC | ''
          Asia/Shanghai | handler=Shop.java; db=jdbc:h2:mem:       | ''
          Asia/Shanghai | handler=ledger                           | ''
          Asia/Shanghai | handler=http; http-url=https://shop.example/; on-unknown-effect=park | ''
          """)
  void onlyTheUsersSqlOnAServerNeedsAZone(String zone, String settings, String lines)
      throws IOException {
    useZone(zone);
    String server = settings.contains("db=") ? "" : "; db=jdbc:postgresql://db.example/shop";

    ProgramResult check = run("config check", settings + server);

    assertThat(linesToPaste(check.stderr())).isEqualTo(lines);
    assertThat(check.exitCode()).as(check.stderr()).isEqualTo(lines.isEmpty() ? 0 : 78);
  }

  @Test
  void configCheckWarnsOfACertificateThatItCannotSee() throws IOException {
    ProgramResult check = run("config check", "endpoints=proxy.example:8081; name-server=none");

    assertThat(check.exitCode()).isZero();
    assertThat(linesToPaste(check.stderr()))
        .isEqualTo("tls-ca = ca.pem; tls-verify = false; tls = false");
  }

  @Test
  void configCheckWarnsOfAServersZoneThatItCannotSee() throws IOException {
    useZone("Etc/UTC");

    ProgramResult check =
        run("config check", "handler=Shop.java; db=jdbc:postgresql://db.example/shop");

    assertThat(check.exitCode()).isZero();
    assertThat(linesToPaste(check.stderr()))
        .isEqualTo("session-time-zone = REGION/CITY; session-time-zone = UTC");
  }

  @Test
  void decisionsAreListedBesideARemovedSetting() throws IOException {
    ProgramResult check =
        run(
            "config check",
            "watchdog=1s; handler=http; topic=shop; http-url=https://shop.example/");

    assertThat(check.stderr()).contains("'watchdog'; it was removed");
    assertThat(linesToPaste(check.stderr()))
        .isEqualTo("on-unknown-effect = again; on-unknown-effect = park");
  }

  @Test
  void noneIsNoNameServer() throws IOException {
    assertThat(run("config check", "mode=pull; name-server=none").stderr())
        .contains("pull mode needs --name-server");
    assertThat(
            run("outbox resync --since=2026-01-01T00:00:00Z", "name-server=none; topic=shop")
                .stderr())
        .contains("--name-server is missing");
  }

  @Test
  void startAndDoctorHaveOneListWithTheZoneOfTheServer() throws IOException {
    String url = TestDatabases.newUrl(DatabaseProduct.POSTGRESQL);
    try (Handle handle = Jdbi.open(url);
        ClosedPort proxy = new ClosedPort()) {
      String name = handle.select("select current_database()").mapTo(String.class).one();
      handle.execute("alter database " + name + " set timezone = 'Asia/Shanghai'");
      String settings = "topic=shop; db=" + url + "; endpoints=" + proxy.address();

      ProgramResult start = run("run", settings);
      ProgramResult doctor = run("doctor", settings);

      assertThat(start.exitCode()).isEqualTo(78);
      assertThat(start.stderr()).containsOnlyOnce("error: ");
      assertThat(List.of(start.stderr(), doctor.stdout()))
          .map(DecisionsTest::linesToPaste)
          .containsOnly(
              "handler = Shop.java; handler = ledger; session-time-zone = Asia/Shanghai; session-time-zone = UTC");
    }
  }

  @Test
  void redriveThatRunsTheUsersHandlerItselfNeedsAZoneToo() throws IOException {
    try (ProcessingFixture fixture =
        new ProcessingFixture(DatabaseProduct.POSTGRESQL, OnExhausted.PARK, FirstSequence.ONE)) {
      fixture.handlerFails();
      fixture.processWithRetries(Messages.sequenced("A", 1));
      useZone("Asia/Shanghai");

      ProgramResult redrive =
          run("groups redrive A", "group=tests; handler=Shop.java; db=" + fixture.url());

      assertThat(redrive.exitCode()).as(redrive.stderr()).isEqualTo(78);
      assertThat(linesToPaste(redrive.stderr())).contains("--session-time-zone UTC");
    }
  }

  @Test
  void refusedStartPrintsOptionsAndCreatesNoDatabase() throws IOException {
    try (ClosedPort proxy = new ClosedPort()) {
      ProgramResult start =
          InProcessCommands.worker(
              List.of(
                  "run",
                  "--topic=shop",
                  "--endpoints=" + proxy.address(),
                  "--db=jdbc:h2:file:" + folder.resolve("db")));

      assertThat(linesToPaste(start.stderr())).isEqualTo("--handler Shop.java; --handler ledger");
      assertThat(folder).isEmptyDirectory();
    }
  }

  private ProgramResult run(String command, String settings) throws IOException {
    Path file =
        Files.writeString(folder.resolve("worker.properties"), settings.replace("; ", "\n"));
    return InProcessCommands.worker(List.of((command + " --config=" + file).split(" ", -1)));
  }

  private static String linesToPaste(String output) {
    return String.join(
        "; ",
        output.lines().filter(line -> line.matches(" {4}[^ #].*")).map(String::strip).toList());
  }

  private static void useZone(String zone) {
    TimeZone.setDefault(TimeZone.getTimeZone(ZoneId.of(zone)));
  }
}
