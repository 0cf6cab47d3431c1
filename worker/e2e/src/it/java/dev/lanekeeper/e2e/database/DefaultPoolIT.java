package dev.lanekeeper.e2e.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.telemetry.LogEvent;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.HealthWatch;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.PlainStream;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.RunningProgram;
import dev.lanekeeper.testing.TestBroker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts the sessions of workers in PostgreSQL. */
@ExtendWith(BrokerExtension.class)
@Execution(ExecutionMode.CONCURRENT)
class DefaultPoolIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final int HANDLERS = 16;
  private static final int MAX_IDLE_SESSIONS = 8;
  private static final AtomicInteger TOPICS = new AtomicInteger();

  private final String name = "default_pool_" + TOPICS.incrementAndGet();
  private final Path folder;
  private final LedgerDatabase database;
  @AutoClose private final PlainStream stream;

  DefaultPoolIT(TestBroker broker, @TempDir Path folder) throws Exception {
    this.folder = folder;
    this.database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
    this.stream = new PlainStream(folder, broker, name, 8, database);
    database.execute("create role " + name + " login in role pg_read_all_data, pg_write_all_data");
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(strings = {"simple", "push"})
  void poolOfTwoTopicsShrinksAfterABurstAndGrowsForTheNext(String mode, TestBroker broker)
      throws Exception {
    broker.createTopic(name + "_other", 8);
    Programs programs = new Programs(folder, broker, name + "," + name + "_other", name);
    try (RunningProgram worker =
        programs.worker(asOwnUser(), stream.withHandler("--mode=" + mode))) {
      occupyAllHandlers("first");

      await()
          .atMost(Duration.ofMinutes(2))
          .untilAsserted(() -> assertThat(sessions()).hasSizeLessThanOrEqualTo(MAX_IDLE_SESSIONS));
      await()
          .during(Duration.ofMinutes(1))
          .atMost(Duration.ofMinutes(3))
          .untilAsserted(() -> assertThat(sessions()).hasSizeLessThanOrEqualTo(MAX_IDLE_SESSIONS));

      occupyAllHandlers("second");
    }
  }

  @ParameterizedTest
  @CsvSource({"--concurrency=16, 19, 6", "--db-pool-size=5, 5, 5"})
  void onlyAConfiguredPoolIsFixed(String option, int maximum, int minimum) throws Exception {
    try (RunningProgram worker = worker(option);
        HealthWatch health = HealthWatch.of(worker)) {
      assertThat(health.metric("hikaricp_connections_max")).isEqualTo(maximum);
      assertThat(health.metric("hikaricp_connections_min")).isEqualTo(minimum);
    }
  }

  @Test
  void workerContinuesWithItsConnectionsIfTheServerRefusesMore() throws Exception {
    database.execute("alter role " + name + " connection limit 5");
    Path release = folder.resolve("release");
    try (RunningProgram worker = worker("--max-attempts=1", "--outage-threshold=1s");
        HealthWatch health = HealthWatch.of(worker)) {
      for (int group = 0; group < HANDLERS; group++) {
        stream.send("group-" + group, "await " + release);
      }
      await()
          .atMost(TIMEOUT)
          .until(() -> health.metric("hikaricp_connections_timeout_total") > HANDLERS);
      Files.createFile(release);

      stream.awaitApplied();
      assertThat(worker.count(LogEvent.OUTAGE_BEGAN)).as(worker::stderr).isZero();
      assertThat(worker.stderr()).contains("too many connections", "--db-pool-size");
    }
  }

  private void occupyAllHandlers(String burst) throws IOException {
    Path release = folder.resolve(burst);
    for (int group = 0; group < HANDLERS; group++) {
      stream.send("group-" + group, "await " + release);
    }
    await()
        .atMost(TIMEOUT)
        .until(() -> Collections.frequency(sessions(), "idle in transaction") >= HANDLERS);
    Files.createFile(release);
    stream.awaitApplied();
  }

  private RunningProgram worker(String... options) {
    return stream.programs().worker(asOwnUser(), stream.withHandler(options));
  }

  private LedgerDatabase asOwnUser() {
    return new LedgerDatabase(database.url().replaceFirst("user=\\w+", "user=" + name));
  }

  private List<String> sessions() {
    return database.query("select state from pg_stat_activity where usename = '" + name + "'");
  }
}
