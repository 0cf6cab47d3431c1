package dev.lanekeeper.core.restore;

import static dev.lanekeeper.testing.ProcessingFixture.CONSUMER_GROUP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.Mode;
import dev.lanekeeper.core.message.QueueOffset;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.process.failure.FailureClassifier;
import dev.lanekeeper.core.process.transaction.MessageTransaction;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.Messages;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.RestartablePostgres;
import dev.lanekeeper.testing.RestartableServer;
import dev.lanekeeper.testing.TestDatabases;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A server that may be behind proves no loss, until it accepts writes. */
class ReadOnlyServerIT {
  private static final String ORDINARY_USER = "ordinary";
  private static final String ADMINISTRATOR = "administrator";

  @AutoClose
  private static final RestartableServer mariaDb = RestartableServer.start(DatabaseProduct.MARIADB);

  private static final String mariaDbUrl = mariaDb.newUrl();
  private static final Handle root = Jdbi.open(mariaDbUrl);

  private final LossGuard guard =
      new LossGuard(
          new LossSettings(CONSUMER_GROUP, "test", "self", Mode.SIMPLE, false, Optional.empty()),
          System::nanoTime);

  @BeforeAll
  static void createTablesAndUsers() {
    new ProcessingFixture(DatabaseProduct.MARIADB, mariaDbUrl).close();
    root.execute("flush privileges"); // Test servers start without access control.
    root.execute("create user ordinary@'127.0.0.1', administrator@'127.0.0.1'");
    root.execute("grant all on * to ordinary@'127.0.0.1'");
    root.execute("grant all on *.* to administrator@'127.0.0.1'");
  }

  @AfterEach
  void acceptWrites() {
    root.execute("set global read_only = 0");
  }

  @Test
  void backupThatStartsAsAStandbyHasLostCommitsOnceItIsPromoted() throws Exception {
    try (RestartablePostgres server = RestartablePostgres.start()) {
      String url = server.newUrl();
      TestDatabases.open(url).close();
      Path backup = server.backUp();
      try (ProcessingFixture before = worker(DatabaseProduct.POSTGRESQL, url)) {
        assertThat(before.process(message(0))).isInstanceOf(Outcome.Applied.class);
      }
      Files.createFile(backup.resolve("standby.signal"));
      server.restore(backup);

      try (Database standby = Database.open(TestDatabases.settings(url))) {
        guard.installIn(standby.jdbi());
        assertOutage(standby.jdbi());
      }
      Jdbi.create(url).useHandle(handle -> handle.execute("select pg_promote()"));
      try (ProcessingFixture promoted = worker(DatabaseProduct.POSTGRESQL, url)) {
        assertLoss(promoted);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {ORDINARY_USER, ADMINISTRATOR})
  void serverThatCatchesUpCausesOnlyAnOutage(String user) {
    try (ProcessingFixture worker = workerOnServerThatIsBehind(user)) {
      assertOutage(worker.database().jdbi());

      root.execute("update inbox set consumer_group = ?", CONSUMER_GROUP);
      acceptWrites();

      assertThat(worker.process(message(1))).isInstanceOf(Outcome.Applied.class);
      assertThat(worker.effects("A")).containsExactly("0", "1");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {ORDINARY_USER, ADMINISTRATOR})
  void commitThatIsStillMissingOnAWritableServerIsLost(String user) {
    try (ProcessingFixture worker = workerOnServerThatIsBehind(user)) {
      assertOutage(worker.database().jdbi());

      acceptWrites();

      assertLoss(worker);
    }
  }

  @Test
  void connectionToAServerThatIsBehindLeavesThePool() {
    try (ProcessingFixture worker = workerOnServerThatIsBehind(ORDINARY_USER)) {
      Jdbi jdbi = worker.database().jdbi();
      List<String> session = TestDatabases.query(jdbi, "select connection_id()");

      assertOutage(jdbi);

      assertThat(TestDatabases.query(jdbi, "select connection_id()")).isNotEqualTo(session);
    }
  }

  /** Tables can be restored in place, so that only the periodic audit misses their rows. */
  @Test
  void administratorStopsWritingOnOldConnectionsAfterAnAuditHasMissedACommit() {
    try (ProcessingFixture worker = workerOnMariaDb(ADMINISTRATOR)) {
      assertThat(worker.process(message(0))).isInstanceOf(Outcome.Applied.class);
      fallBehind();

      assertThatThrownBy(() -> worker.database().jdbi().useTransaction(guard::audit))
          .hasMessageContaining("read-only");

      assertOutage(worker.database().jdbi());
    }
  }

  @Test
  void administratorKeepsWritingToAReadOnlyServerThatHasAllCommits() {
    try (ProcessingFixture worker = workerOnMariaDb(ADMINISTRATOR)) {
      root.execute("set global read_only = 1");

      assertThat(worker.process(message(0))).isInstanceOf(Outcome.Applied.class);
    }
  }

  /** An inbox row under another name stands for a commit that the server does not have. */
  private static void fallBehind() {
    root.execute("update inbox set consumer_group = 'absent'");
    root.execute("set global read_only = 1");
  }

  private ProcessingFixture workerOnServerThatIsBehind(String user) {
    ProcessingFixture worker = workerOnMariaDb(user);
    assertThat(worker.process(message(0))).isInstanceOf(Outcome.Applied.class);
    fallBehind();
    worker.database().closeIdleConnections();
    return worker;
  }

  private ProcessingFixture workerOnMariaDb(String user) {
    List.of("inbox", "message_group", "effect_log")
        .forEach(table -> root.execute("delete from " + table));
    return worker(DatabaseProduct.MARIADB, mariaDbUrl.replace("user=root", "user=" + user));
  }

  private ProcessingFixture worker(DatabaseProduct product, String url) {
    ProcessingFixture worker = new ProcessingFixture(product, url);
    guard.installIn(worker.database().jdbi());
    return worker;
  }

  private void assertOutage(Jdbi jdbi) {
    Throwable failure = catchThrowable(() -> MessageTransaction.run(jdbi, _ -> {}));

    assertThat(guard.loss()).isEmpty();
    assertThat(failure)
        .matches(new FailureClassifier()::isOutage, "is an outage")
        .matches(it -> !new FailureClassifier().isServiceOutage(it), "is one of the database");
  }

  private void assertLoss(ProcessingFixture worker) {
    assertThat(worker.process(message(1))).isInstanceOf(Outcome.TryAgain.class);
    assertThat(guard.loss()).isPresent();
    assertThat(worker.effects("A")).doesNotContain("1");
  }

  private static RawMessage message(long offset) {
    return Messages.unsequenced("A", Long.toString(offset))
        .withQueueOffset(Optional.of(new QueueOffset("a/0", offset)));
  }
}
