package dev.lanekeeper.engine.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.engine.internal.operate.ConsumerOperations;
import dev.lanekeeper.engine.internal.store.consumer.Condition;
import dev.lanekeeper.engine.internal.store.consumer.ConsumerRules;
import dev.lanekeeper.engine.internal.store.consumer.WorkerHealth;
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
class HeartbeatTest {

  private final Database database;

  private final Heartbeat heartbeat;
  private final TestHeartbeat worker;

  HeartbeatTest(DatabaseProduct product) {
    database = TestDatabases.create(product);
    worker = new TestHeartbeat(database.jdbi(), "orders", ConsumerRules.DEFAULT);
    heartbeat = worker.heartbeat;
  }

  @AfterEach
  void close() {
    database.close();
  }

  @Test
  void incidentIsReportedAtOnceAndEndsWithItsCause() {
    ConsumerOperations consumers = new ConsumerOperations(database.jdbi());
    Condition outage = new Condition(Condition.Kind.BROKER_OUTAGE, "Down", "refused: \"é\"");
    heartbeat.run();

    worker.health = new WorkerHealth(List.of(outage), OptionalLong.of(7));
    heartbeat.run();
    assertThat(consumers.status("shop").conditions()).containsExactly(outage);
    assertThat(consumers.status("shop").backlog()).hasValue(7);

    worker.health = WorkerHealth.GOOD;
    heartbeat.run();
    assertThat(consumers.status("shop").headline().kind()).isEqualTo(Condition.Kind.OK);
    assertThat(consumers.status("shop").backlog()).isEmpty();
  }

  @Test
  void stateIsUnknownIfTheHeartbeatIsOldOrFromAnOlderVersion() {
    ConsumerOperations consumers = new ConsumerOperations(database.jdbi());
    heartbeat.run();

    hoursPass("none");
    assertThat(consumers.status("shop").headline().kind()).isEqualTo(Condition.Kind.UNKNOWN);

    heartbeat.end();
    assertThat(consumers.status("shop").headline().kind()).isEqualTo(Condition.Kind.NO_WORKER);

    addAnother("older", "receiving", "0");
    assertThat(consumers.status("shop").headline().detail()).contains("older version");
  }

  @Test
  void rowTracksTheWorkersStateUntilItStops() {
    heartbeat.run();
    assertThat(rows()).containsExactly("receiving 3 1");

    heartbeat.run();
    assertThat(rows()).as("nothing new within five seconds").containsExactly("receiving 3 1");

    beat();
    assertThat(rows()).containsExactly("receiving 3 2");

    worker.paused = true;
    heartbeat.run();
    worker.running = 0;
    heartbeat.run();
    assertThat(rows()).as("a pause is reported at once").containsExactly("paused 0 4");

    heartbeat.end();
    assertThat(rows()).containsExactly("stopped 0 4");
  }

  @Test
  void workerRegistersAgainInADatabaseThatLostItsRow() {
    heartbeat.run();
    execute("delete from worker");

    beat();

    assertThat(rows()).containsExactly("receiving 0 0");
  }

  @Test
  void crashIsSuspectedUntilTheLostWorkersMessagesAreRedelivered() {
    heartbeat.run();
    assertThat(heartbeat.mayHaveCrashed()).as("nobody was there before").isFalse();
    addAnother("alive", "receiving", "1");
    beat();
    assertThat(heartbeat.mayHaveCrashed()).isFalse();
    addAnother("clean", "stopped", "-60");
    beat();
    assertThat(heartbeat.mayHaveCrashed()).isFalse();

    addAnother("killed", "receiving", "-60");
    beat();
    assertThat(heartbeat.mayHaveCrashed()).isTrue();
    hoursPass("alive");
    beat();
    assertThat(heartbeat.mayHaveCrashed()).isFalse();
    assertThat(state("killed")).isEqualTo("lost");
  }

  @Test
  void upgradeFromAVersionWithoutHeartbeatsIsTreatedAsACrash() {
    execute(
        "insert into message_group (consumer_group, topic, name, state, last_sequence, held_count,"
            + " changed_by, changed_at) values ('shop', 'orders', 'A', 'open', 1, 0, 'a',"
            + " current_timestamp)");
    heartbeat.run();
    assertThat(heartbeat.mayHaveCrashed()).isTrue();
    hoursPass("none");
    beat();
    assertThat(heartbeat.mayHaveCrashed()).isFalse();
  }

  private void addAnother(String id, String state, String heartbeatSeconds) {
    execute(
        "insert into worker (consumer_group, id, topic, host, process_id, version, mode, state,"
            + " running, started_at, heartbeats, heartbeat_at) values ('shop', '"
            + id
            + "', 'orders', 'host', 2, '1.0', 'simple', '"
            + state
            + "', 0, current_timestamp, 100, current_timestamp + interval '"
            + heartbeatSeconds
            + "' second)");
  }

  /** For all but one, which goes on reporting. */
  private void hoursPass(String reporting) {
    execute(
        "update worker set started_at = started_at - interval '2' hour,"
            + " heartbeat_at = case when id = '"
            + reporting
            + "' then heartbeat_at else heartbeat_at - interval '2' hour end");
  }

  private String state(String id) {
    return database
        .jdbi()
        .withHandle(
            handle ->
                handle
                    .createQuery("select state from worker where id = '" + id + "'")
                    .mapTo(String.class)
                    .one());
  }

  private void beat() {
    worker.beat();
  }

  private void execute(String sql) {
    database.jdbi().useHandle(handle -> handle.execute(sql));
  }

  private List<String> rows() {
    return database
        .jdbi()
        .withHandle(
            handle ->
                handle
                    .createQuery(
                        "select concat(state, ' ', running, ' ', heartbeats) from worker"
                            + " order by heartbeats")
                    .mapTo(String.class)
                    .list());
  }
}
