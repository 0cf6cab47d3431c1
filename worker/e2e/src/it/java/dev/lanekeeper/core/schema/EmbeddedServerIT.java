package dev.lanekeeper.core.schema;

import static dev.lanekeeper.testing.Messages.sequenced;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.jdbc.SessionTimeZone;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.process.failure.FailureClassifier;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.program.database.DatabaseSettings;
import dev.lanekeeper.program.database.EmbeddedServer;
import dev.lanekeeper.program.database.SessionSharing;
import dev.lanekeeper.testing.H2Visitor;
import dev.lanekeeper.testing.JavaProcess;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestDatabases;
import java.nio.file.Path;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.jdbi.v3.core.JdbiException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An embedded H2 runs one transaction at a time, including those of clients of its TCP server. */
class EmbeddedServerIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @TempDir Path folder = Path.of("");

  private final String url;
  private DatabaseSettings settings;
  private ProcessingFixture fixture;
  private Database owner;
  private EmbeddedServer server;

  EmbeddedServerIT(@TempDir Path folder) {
    url = "jdbc:h2:file:" + folder.resolve("orders");
    settings = TestDatabases.settings(url);
    fixture = new ProcessingFixture(DatabaseProduct.H2, url);
    fixture.process(sequenced("A", 1));
    owner = fixture.database();
    server = owner.startServer().orElseThrow();
  }

  @AfterEach
  void close() {
    server.close();
    owner.close();
    fixture.close();
  }

  /** Reopens the database with a one-second limit on lock waits and on idle clients. */
  private void reopenWithShortTimeout() {
    close();
    DatabaseSettings all = settings;
    settings =
        new DatabaseSettings(
            all.url(),
            all.schema(),
            all.user(),
            all.password(),
            all.poolSize(),
            all.lockTimeout(),
            all.statementTimeout(),
            Duration.ofSeconds(1),
            SessionTimeZone.DEFAULT,
            SessionSharing.AUTO);
    owner = Database.open(settings);
    server = owner.startServer().orElseThrow();
  }

  @Test
  void clientNoticesThatItsWorkerHasStopped() {
    try (Database client = Database.openShared(settings)) {
      assertThat(client.permanentFailure()).isEmpty();

      server.close();

      assertThat(client.permanentFailure().orElseThrow()).hasMessageContaining("has stopped");
    }
  }

  @Test
  void ownerWaitsForTheTransactionOfAClient() throws Exception {
    CountDownLatch written = new CountDownLatch(1);
    CompletableFuture<Void> mayEnd = new CompletableFuture<>();
    try (Database client = Database.openShared(settings)) {
      CompletableFuture<Void> clientTransaction =
          CompletableFuture.runAsync(() ->
              client
                  .jdbi()
                  .useTransaction(handle -> {
                    handle.execute(H2Visitor.WRITE);
                    written.countDown();
                    mayEnd.join();
                  }));
      written.await();
      // Uses another group, so that no row lock causes the wait.
      CompletableFuture<Outcome> other =
          CompletableFuture.supplyAsync(() -> fixture.process(sequenced("B", 1)));
      await().during(Duration.ofMillis(300)).until(() -> !other.isDone());
      mayEnd.complete(null);
      clientTransaction.get();
      assertThat(other.get()).isInstanceOf(Outcome.Applied.class);
      assertThat(states(owner)).containsExactly("paused", "open");
    }
  }

  @Test
  void clientTimesOutWaitingForTheLockButCanRead() {
    reopenWithShortTimeout();
    try (Database client = Database.openShared(settings)) {
      owner
          .jdbi()
          .useHandle(_ -> {
            assertThatThrownBy(() -> client.jdbi().useHandle(_ -> {}))
                .isInstanceOf(JdbiException.class)
                .hasRootCauseMessage(
                    "the embedded database runs one transaction at a time, and the earlier"
                        + " ones did not end in time")
                .satisfies(busy -> assertThat(new FailureClassifier().isOutage(busy)).isFalse());
            assertThat(states(client)).containsExactly("open");
            assertThat(states(owner)).containsExactly("open");
          });
      client.jdbi().useHandle(handle -> handle.execute("select 1"));
    }
  }

  @Test
  void killedClientReleasesTheLockAndIsRolledBack() throws Exception {
    try (JavaProcess client = startClient()) {
      client.kill();
      assertThat(fixture.process(sequenced("A", 2))).isInstanceOf(Outcome.Applied.class);
      assertThat(states(owner)).containsExactly("open");
    }
  }

  @Test
  void frozenClientIsDisconnectedAfterTheIdleTimeout() throws Exception {
    reopenWithShortTimeout();
    try (JavaProcess client = startClient()) {
      client.suspend();
      await()
          .atMost(TIMEOUT)
          .ignoreExceptionsInstanceOf(JdbiException.class) // Busy until then.
          .until(() -> owner.jdbi().withHandle(handle -> handle.execute(H2Visitor.WRITE)) == 1);
    }
  }

  @Test
  void activeClientMayExceedTheIdleTimeout() throws Exception {
    reopenWithShortTimeout();
    try (Database client = Database.openShared(settings)) {
      CompletableFuture<Void> waiting =
          client
              .jdbi()
              .inTransaction(handle -> {
                handle.execute(H2Visitor.WRITE);
                CompletableFuture<Void> behind =
                    CompletableFuture.runAsync(
                        () -> owner.jdbi().useHandle(other -> other.execute("select 1")));
                await()
                    .during(Duration.ofSeconds(2))
                    .atMost(TIMEOUT)
                    .until(() -> handle.execute(H2Visitor.WRITE) == 1);
                return behind;
              });
      assertThatThrownBy(waiting::get)
          .hasRootCauseInstanceOf(SQLTransientConnectionException.class);
      assertThat(states(owner)).containsExactly("paused");
    }
  }

  private JavaProcess startClient() {
    JavaProcess client =
        JavaProcess.start(
            folder,
            Map.of(),
            List.of("-cp", System.getProperty("java.class.path"), H2Visitor.class.getName(), url));
    await().atMost(TIMEOUT).until(() -> !client.isAlive() || client.stdout().contains("written"));
    assertThat(client.isAlive()).as(client.stderr()).isTrue();
    return client;
  }

  private static List<String> states(Database database) {
    return database
        .reading()
        .withHandle(handle ->
            handle
                .createQuery("select state from message_group order by name")
                .mapTo(String.class)
                .list());
  }
}
