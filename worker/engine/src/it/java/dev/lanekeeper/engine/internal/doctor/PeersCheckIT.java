package dev.lanekeeper.engine.internal.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.broker.BrokerConnection;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.settings.Spelling;
import dev.lanekeeper.core.config.Mode;
import dev.lanekeeper.core.gate.Gate;
import dev.lanekeeper.core.gate.GateState;
import dev.lanekeeper.core.gate.Hindrance;
import dev.lanekeeper.core.store.consumer.Admission;
import dev.lanekeeper.core.store.consumer.ConsumerListener;
import dev.lanekeeper.core.store.consumer.ConsumerRules;
import dev.lanekeeper.core.store.consumer.WorkerHealth;
import dev.lanekeeper.core.store.consumer.WorkerRow;
import dev.lanekeeper.core.store.consumer.WorkerRows;
import dev.lanekeeper.core.store.consumer.WorkerSite;
import dev.lanekeeper.core.store.consumer.WorkerState;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.TestDatabases;
import java.util.List;
import java.util.Optional;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.jdbi.v3.core.Handle;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Two environments on one MariaDB server have the same {@code --schema}. */
class PeersCheckIT {
  private static final String GROUP = DoctorTest.NEEDS.consumerName();
  private static final String PROXY = "127.0.0.1:8081";

  @AutoClose private final Database shared = TestDatabases.create(DatabaseProduct.MARIADB);
  @AutoClose private final Database staging = openApplication();
  @AutoClose private final Database test = openApplication();

  @BeforeEach
  void startStaging() {
    assertThat(join("staging", staging).receives()).isTrue();
  }

  @Test
  void anotherApplicationDatabaseIsRefusedWhileItsWorkerRuns() {
    assertThat(examine(test, PROXY))
        .singleElement()
        .returns(Severity.ERROR, Finding::severity)
        .extracting(each -> each.line().toString())
        .asString()
        .contains(nameOf(staging), nameOf(test), "--schema");

    shared.jdbi().useHandle(handle -> new WorkerRows().stop(handle, GROUP, "staging"));
    assertThat(examine(test, PROXY)).isEmpty();
  }

  @Test
  void workerThatMissedTheCheckWaitsAndDoesNotKeepTheOthersOut() {
    assertThat(join("test", test).receives()).isFalse();
    assertThat(examine(staging, PROXY)).isEmpty();
  }

  @Test
  void uncertainDifferencesOnlyCauseAWarning() {
    assertThat(examine(staging, "127.0.0.2:8081"))
        .extracting(Finding::severity)
        .containsExactly(Severity.WARNING);
    assertThat(examine(staging, "127.0.0.2:8081;" + PROXY)).isEmpty();
    assertThat(examine(shared, PROXY))
        .as("a pool of Lanekeeper's own")
        .extracting(Finding::severity)
        .containsExactly(Severity.WARNING);
    assertThat(join("own pool", shared).receives()).isTrue();
  }

  private Database openApplication() {
    return Database.open(
        TestDatabases.withOptions(
            TestDatabases.newUrl(DatabaseProduct.MARIADB), "--schema", nameOf(shared)));
  }

  private static String nameOf(Database database) {
    return TestDatabases.query(database.reading(), "select database()").get(0);
  }

  /** Registers a worker whose heartbeat stays recent during the test. */
  private static GateState join(String id, Database database) {
    Gate gate = new Gate();
    gate.set(Hindrance.STARTING, false);
    var worker = new WorkerRow.Identity(GROUP, "ledger", id, 1, "1.0", "simple", List.of());
    WorkerSite site = WorkerSite.of(database, broker(PROXY), Mode.SIMPLE, Optional.empty());
    Admission admission =
        new Admission(
            worker,
            ConsumerRules.DEFAULT,
            site,
            Optional.empty(),
            Spelling.COMMAND_LINE,
            () -> {},
            new ConsumerListener() {},
            gate);
    admission.update(database.jdbi());
    try (Handle handle = database.jdbi().open()) {
      new WorkerRows().insert(handle, id, worker, WorkerState.RECEIVING);
      new WorkerRows().reportHealth(handle, GROUP, id, admission.describe(WorkerHealth.GOOD));
      handle.execute("update worker set heartbeat_at = current_timestamp + interval '1' hour");
    }
    return gate.state();
  }

  private static List<Finding> examine(Database database, String proxies) {
    return new PeersCheck(database, broker(proxies), DoctorTest.NEEDS).examine();
  }

  private static BrokerConnection broker(String proxies) {
    return BrokerConnection.of(ClientConfiguration.newBuilder().setEndpoints(proxies).build());
  }
}
