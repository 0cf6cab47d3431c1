package dev.lanekeeper.worker.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertAll;

import dev.lanekeeper.common.jdbc.PlainStatements;
import dev.lanekeeper.common.jdbc.SessionMark;
import dev.lanekeeper.engine.internal.message.Decoder;
import dev.lanekeeper.engine.internal.message.KeyRules;
import dev.lanekeeper.engine.internal.restore.Bookmark;
import dev.lanekeeper.engine.internal.restore.LossGuard;
import dev.lanekeeper.engine.internal.restore.LossSettings;
import dev.lanekeeper.engine.internal.restore.QueueHistory;
import dev.lanekeeper.engine.internal.store.consumer.ConsumerListener;
import dev.lanekeeper.engine.internal.store.consumer.Mode;
import dev.lanekeeper.engine.internal.store.consumer.WorkerCrashes;
import dev.lanekeeper.engine.internal.store.consumer.WorkerRow;
import dev.lanekeeper.engine.internal.store.consumer.WorkerRows;
import dev.lanekeeper.engine.internal.store.consumer.WorkerState;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.Jars;
import dev.lanekeeper.testing.JavaProcess;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.MariaDbProcess;
import dev.lanekeeper.testing.MySqlServer;
import dev.lanekeeper.testing.PlainStream;
import dev.lanekeeper.testing.TestBroker;
import dev.lanekeeper.testing.TestDatabases;
import dev.lanekeeper.testing.TestOptions;
import dev.lanekeeper.worker.cli.Main;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the decisions that compare times, with each driver on each server of the MySQL family.
 * MySQL's driver sends no fractions of seconds to a server that announces an old version.
 */
@ExtendWith(BrokerExtension.class)
@EnabledIfSystemProperty(
    named = "lanekeeper.broker",
    matches = "local",
    disabledReason = "it does not depend on the broker")
class DriversIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  @TempDir Path folder = Path.of("");

  @Test
  void mariaDb10(TestBroker broker) throws Exception {
    testMariaDb(broker, "--version=5.5.5-10.11.9-MariaDB");
  }

  @Test
  void mariaDb11(TestBroker broker) throws Exception {
    testMariaDb(broker);
  }

  @Test
  void mySql(TestBroker broker) throws Exception {
    try (MySqlServer server =
        MySqlServer.start("--innodb-flush-log-at-trx-commit=0", "--skip-log-bin")) {
      testDrivers(broker, name -> server.url("mariadb", name));
    }
  }

  private void testMariaDb(TestBroker broker, String... arguments) throws Exception {
    MariaDbProcess server = MariaDbProcess.launch(arguments);
    try {
      testDrivers(broker, server::url);
    } finally {
      server.kill();
    }
  }

  private void testDrivers(TestBroker broker, UnaryOperator<String> mariaDbUrl) throws Exception {
    UnaryOperator<String> mySqlUrl =
        name -> mariaDbUrl.apply(name).replace("jdbc:mariadb:", "jdbc:mysql:");
    UnaryOperator<String> withoutFractions =
        name -> mySqlUrl.apply(name) + "&sendFractionalSeconds=false";
    String create = "&createDatabaseIfNotExist=true";
    for (UnaryOperator<String> url : List.of(mariaDbUrl, mySqlUrl, withoutFractions)) {
      String name = "drivers_" + UUID.randomUUID().toString().substring(0, 8);
      try (Database database = TestDatabases.open(url.apply("common") + create)) {
        assertAll(
            url.apply(""),
            () -> silentWorkerIsDeclaredGone(database.jdbi(), name),
            () -> bookmarkIsReadAsItWasSaved(database.jdbi(), name));
      }

      if (TestOptions.isLong()) {
        killedWorkerIsReplacedWithoutGoingBack(broker, name, url.apply(name) + create);
      }
    }
    markedSessionIsEnded(mySqlUrl.apply("common"));
  }

  private static void silentWorkerIsDeclaredGone(Jdbi jdbi, String name) {
    WorkerCrashes crashes = new WorkerCrashes();
    WorkerRow.Identity identity =
        new WorkerRow.Identity(name, name, "host", 1, "0", "pull", List.of());
    try (Handle handle = jdbi.open()) {
      new WorkerRows().insert(handle, "silent", identity, WorkerState.RECEIVING);

      assertThat(crashes.declareGone(handle, name, crashes.unstopped(handle, name).get(0)))
          .isTrue();
    }
  }

  private static void bookmarkIsReadAsItWasSaved(Jdbi jdbi, String name) {
    LossSettings settings =
        new LossSettings(name, name, "self", Mode.PULL, false, Optional.empty());
    QueueHistory history =
        new QueueHistory(
            jdbi,
            new LossGuard(settings, System::nanoTime),
            new Decoder(name, KeyRules.DEFAULT),
            new ConsumerListener() {});
    Bookmark bookmark = new Bookmark(7, 700, Instant.parse("2026-01-02T03:04:05.678Z"));

    history.save(Map.of("a/0", bookmark));

    assertThat(history.bookmark("a/0")).contains(bookmark);
  }

  private static void markedSessionIsEnded(String url) throws SQLException {
    try (Database database = Database.open(TestDatabases.settings(url));
        Connection frozen = database.unpooledConnection();
        Connection other = DriverManager.getConnection(url)) {
      String sessions =
          "select count(*) from information_schema.processlist where id = "
              + PlainStatements.query(frozen, "select connection_id()");
      await()
          .atMost(TIMEOUT)
          .until(
              () -> {
                SessionMark.OWN.endStalledSessions(other);
                return PlainStatements.query(other, sessions).equals("0");
              });
    }
  }

  private void killedWorkerIsReplacedWithoutGoingBack(TestBroker broker, String name, String url)
      throws Exception {
    LedgerDatabase database = new LedgerDatabase(url);
    Path jar = workerWithMySqlDriver();
    try (PlainStream stream =
        new PlainStream(Files.createDirectory(folder.resolve(name)), broker, name, 1, database)) {
      try (JavaProcess killed = stream.worker(jar, "--mode=pull")) {
        stream.send("A", "finish");
        stream.awaitApplied();
        await()
            .atMost(TIMEOUT)
            .until(() -> !database.query("select 1 from queue_bookmark").isEmpty());
        killed.kill();
      }
      try (JavaProcess next = stream.worker(jar, "--mode=pull")) {
        stream.send("A", "finish");
        stream.awaitApplied();

        next.awaitLog(TIMEOUT, "has stopped reporting");
        assertThat(next.stderr()).as(url).doesNotContain("has lost");
      }
    }
  }

  private Path workerWithMySqlDriver() throws Exception {
    URL driver =
        DriverManager.getDriver("jdbc:mysql://host/")
            .getClass()
            .getProtectionDomain()
            .getCodeSource()
            .getLocation();
    Manifest manifest = new Manifest();
    Attributes attributes = manifest.getMainAttributes();
    attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
    attributes.put(Attributes.Name.MAIN_CLASS, Main.class.getName());
    attributes.put(Attributes.Name.CLASS_PATH, Jars.worker().toUri() + " " + driver);
    Path jar = folder.resolve("launcher.jar");
    new JarOutputStream(Files.newOutputStream(jar), manifest).close();
    return jar;
  }
}
