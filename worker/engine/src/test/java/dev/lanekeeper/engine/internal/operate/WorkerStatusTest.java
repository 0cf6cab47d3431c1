package dev.lanekeeper.engine.internal.operate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.consumer.TestHeartbeat;
import dev.lanekeeper.core.store.consumer.Condition;
import dev.lanekeeper.core.store.consumer.ConsumerRules;
import dev.lanekeeper.core.store.consumer.WorkerHealth;
import dev.lanekeeper.core.store.consumer.WorkerRow;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.TestDatabases;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;

@ParameterizedClass
@EachDatabase
class WorkerStatusTest {

  private final Database database;

  private final TestHeartbeat worker;

  WorkerStatusTest(DatabaseProduct product) {
    database = TestDatabases.create(product);
    worker = new TestHeartbeat(database.jdbi(), "orders", ConsumerRules.DEFAULT);
  }

  @AfterEach
  void close() {
    database.close();
  }

  @Test
  void incidentIsReportedAtOnceAndEndsWithItsCause() {
    ConsumerOperations consumers = new ConsumerOperations(database.jdbi());
    Condition outage = new Condition(Condition.Kind.BROKER_OUTAGE, "Down", "refused: \"é\"");
    worker.beat();

    worker.health = new WorkerHealth(List.of(outage), OptionalLong.of(7));
    worker.beat();
    assertThat(consumers.status("shop").conditions()).containsExactly(outage);
    assertThat(consumers.status("shop").backlog()).hasValue(7);
    assertThat(consumers.status("shop").workers())
        .map(WorkerRow::stateLabel)
        .containsExactly("outage");

    worker.health = WorkerHealth.GOOD;
    worker.beat();
    assertThat(consumers.status("shop").headline().kind()).isEqualTo(Condition.Kind.OK);
    assertThat(consumers.status("shop").backlog()).isEmpty();
  }

  @Test
  void stateIsUnknownIfTheHeartbeatIsOld() {
    ConsumerOperations consumers = new ConsumerOperations(database.jdbi());
    worker.beat();

    worker.hoursPass("none");
    assertThat(consumers.status("shop").headline().kind()).isEqualTo(Condition.Kind.UNKNOWN);

    worker.end();
    assertThat(consumers.status("shop").headline().kind()).isEqualTo(Condition.Kind.NO_WORKER);
  }

  @Test
  void lostWorkerRunsNoMessages() {
    ConsumerOperations consumers = new ConsumerOperations(database.jdbi());
    worker.beat();
    worker.beat();
    assertThat(consumers.status("shop").workers()).map(WorkerRow::running).containsExactly(3);

    worker.hoursPass("none");

    assertThat(consumers.status("shop").workers()).map(WorkerRow::running).containsExactly(0);
  }
}
