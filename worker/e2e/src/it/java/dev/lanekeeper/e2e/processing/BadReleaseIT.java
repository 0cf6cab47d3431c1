package dev.lanekeeper.e2e.processing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.example.steps.ModelHandler;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.telemetry.LogEvent;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.Endpoint;
import dev.lanekeeper.testing.HealthWatch;
import dev.lanekeeper.testing.Incident;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.RunningProgram;
import dev.lanekeeper.testing.Sender;
import dev.lanekeeper.testing.StepsJar;
import dev.lanekeeper.testing.TestBroker;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** What an operator sees of a release whose handler fails, with default settings. */
@ExtendWith(BrokerExtension.class)
class BadReleaseIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final int GROUPS = 40;

  private final String name = "bad-release-" + UUID.randomUUID();
  private final Programs programs;
  private final LedgerDatabase database;
  private final Path folder;
  @AutoClose private final Sender sender;

  BadReleaseIT(TestBroker broker, @TempDir Path folder) throws Exception {
    broker.createTopic(name, 4);
    broker.createGroup(name, true);
    this.programs = new Programs(folder, broker, name, name);
    this.database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
    this.folder = folder;
    this.sender = new Sender(broker.endpoints(), name);
    ModelHandler.TABLES.forEach(database::execute);
  }

  @Incident("every-message-fails")
  @Test
  void badReleaseIsNotReadyAndItsGroupsContinueAfterTheRollback() throws Exception {
    try (RunningProgram bad = start(true);
        HealthWatch health = HealthWatch.of(bad)) {
      sendToEachGroup();
      await().atMost(TIMEOUT).until(() -> !health.isReady() && parked() == GROUPS);

      assertThat(health.get("/readyz").body()).contains("\"failing\"");
      for (String path :
          List.of("/readyz", "/livez", "/startupz", "/metrics", "/api/groups/slowest")) {
        assertThat(health.get(path).body()).as(path).doesNotContain("discount", "G0");
      }
      assertThat(health.isAlive()).isTrue();
      assertThat(health.metric("lanekeeper_failing")).isEqualTo(1);
      await()
          .atMost(TIMEOUT)
          .untilAsserted(() ->
              assertThat(programs.operate(database, "status").stdout())
                  .contains("Every message fails", "discount"));
      bad.terminate();
      bad.await(TIMEOUT);
      assertThat(bad.count(LogEvent.FAILING_BEGAN)).isOne();
    }

    try (RunningProgram good = start(false);
        HealthWatch health = HealthWatch.of(good)) {
      await().atMost(TIMEOUT).until(() -> parked() == 0);
      assertThat(database.query("select message_group from done"))
          .hasSize(GROUPS)
          .doesNotHaveDuplicates();
      assertThat(programs.operate(database, "history", "G0").stdout())
          .contains("parked while every message failed");

      // The same without a release: the worker stays ready, and recovers without a new message.
      database.execute("alter table done rename column id to event");
      sendToEachGroup();
      await()
          .atMost(TIMEOUT)
          .until(() -> health.metric("lanekeeper_failing") == 1 && parked() == GROUPS);
      assertThat(health.get("/readyz").statusCode()).isEqualTo(200);
      database.execute("alter table done rename column event to id");
      await()
          .atMost(TIMEOUT)
          .until(() -> parked() == 0 && health.metric("lanekeeper_failing") == 0);
      assertThat(database.query("select id from done")).hasSize(2 * GROUPS).doesNotHaveDuplicates();
    }
  }

  @Test
  void groupsThatFailedOnHttp500ContinueWhenTheServiceIsRolledBack() {
    try (Endpoint endpoint = new Endpoint()) {
      endpoint.answers(
          Collections.nCopies(GROUPS, Endpoint.status(500)).toArray(Endpoint.Behaviour[]::new));
      sendToEachGroup();
      try (RunningProgram worker =
          programs.worker(
              database,
              "--handler=http",
              "--http-allow-private",
              "--http-url=" + endpoint.url(),
              "--dedup-key=key",
              "--max-attempts=1")) {
        worker.awaitEvent(TIMEOUT, LogEvent.FAILING_BEGAN);
        await()
            .atMost(TIMEOUT)
            .untilAsserted(() -> assertThat(endpoint.effects()).as(worker::stderr).hasSize(GROUPS));
      }
    }
  }

  private void sendToEachGroup() {
    IntStream.range(0, GROUPS)
        .forEach(i -> sender.sendPlain("G" + i, UUID.randomUUID().toString(), "apply"));
  }

  private int parked() {
    return database.query("select name from message_group where state = 'parked'").size();
  }

  private RunningProgram start(boolean isBad) throws IOException {
    return programs.worker(
        database,
        "--handler=model",
        "--handlers-path="
            + StepsJar.build(folder, isBad ? ModelHandler.BadRelease.class : ModelHandler.class),
        "--dedup-key=key");
  }
}
