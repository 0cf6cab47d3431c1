package dev.lanekeeper.e2e.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertAll;

import dev.lanekeeper.common.jdbc.PlainStatements;
import dev.lanekeeper.core.config.Mode;
import dev.lanekeeper.core.message.Decoder;
import dev.lanekeeper.core.message.KeyRules;
import dev.lanekeeper.core.restore.Bookmark;
import dev.lanekeeper.core.restore.LossGuard;
import dev.lanekeeper.core.restore.LossSettings;
import dev.lanekeeper.core.restore.QueueHistory;
import dev.lanekeeper.core.store.consumer.ConsumerListener;
import dev.lanekeeper.core.store.consumer.WorkerCrashes;
import dev.lanekeeper.core.store.consumer.WorkerRow;
import dev.lanekeeper.core.store.consumer.WorkerRows;
import dev.lanekeeper.core.store.consumer.WorkerState;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.MariaDbProcess;
import dev.lanekeeper.testing.MySqlServer;
import dev.lanekeeper.testing.TestDatabases;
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
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Test;

/**
 * Tests the decisions that compare times, with each driver on each server of the MySQL family.
 * MySQL's driver sends no fractions of seconds to a server that announces an old version.
 */
class DriversIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @Test
  void mariaDb10() throws Exception {
    testMariaDb("--version=5.5.5-10.11.9-MariaDB");
  }

  @Test
  void mariaDb11() throws Exception {
    testMariaDb();
  }

  @Test
  void mySql() throws Exception {
    MySqlServer server = MySqlServer.shared();
    testDrivers(name -> server.url("mariadb", name));
  }

  private void testMariaDb(String... arguments) throws Exception {
    MariaDbProcess server = MariaDbProcess.launch(arguments);
    try {
      testDrivers(server::url);
    } finally {
      server.kill();
    }
  }

  private void testDrivers(UnaryOperator<String> mariaDbUrl) throws Exception {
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
    Bookmark bookmark = new Bookmark(7, Instant.parse("2026-01-02T03:04:05.678Z"));

    history.save(Map.of("a/0", bookmark));

    assertThat(history.bookmark("a/0")).contains(bookmark);
  }

  private static void markedSessionIsEnded(String url) throws SQLException {
    try (Database database = Database.open(TestDatabases.settings(url));
        Connection frozen = TestDatabases.besidePool(database);
        Connection other = DriverManager.getConnection(url)) {
      String sessions =
          "select count(*) from information_schema.processlist where id = "
              + PlainStatements.query(frozen, "select connection_id()");
      await()
          .atMost(TIMEOUT)
          .until(() -> {
            database.sessionSettings().mark().endStalledSessions(other);
            return PlainStatements.query(other, sessions).equals("0");
          });
    }
  }
}
