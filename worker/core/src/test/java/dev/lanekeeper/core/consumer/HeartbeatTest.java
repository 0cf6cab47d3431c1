package dev.lanekeeper.core.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.shared.TestSharedHeartbeat;
import dev.lanekeeper.core.store.consumer.ConsumerRules;
import dev.lanekeeper.core.store.consumer.Rule;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.TestDatabases;
import java.util.List;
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
  void rowTracksTheWorkersStateUntilItStops() {
    heartbeat.run(worker::status);
    assertThat(rows()).containsExactly("receiving 3 1");

    beat();
    assertThat(rows()).containsExactly("receiving 3 2");

    worker.paused = true;
    heartbeat.run(worker::status);
    worker.running = 0;
    heartbeat.run(worker::status);
    assertThat(rows()).as("a pause is reported at once").containsExactly("paused 0 4");

    heartbeat.end();
    assertThat(rows()).containsExactly("stopped 0 4");
  }

  @Test
  void workerRegistersAgainInADatabaseThatLostItsRow() {
    heartbeat.run(worker::status);
    execute("delete from worker");

    beat();

    assertThat(rows()).containsExactly("receiving 0 0");
  }

  @Test
  void crashIsSuspectedUntilTheLostWorkersMessagesAreRedelivered() {
    heartbeat.run(worker::status);
    assertThat(worker.mayHaveCrashed()).as("nobody was there before").isFalse();
    worker.addAnother("alive", "receiving", "1");
    beat();
    assertThat(worker.mayHaveCrashed()).isFalse();
    worker.addAnother("clean", "stopped", "-60");
    beat();
    assertThat(worker.mayHaveCrashed()).isFalse();

    worker.addAnother("killed", "receiving", "-60");
    beat();
    assertThat(worker.mayHaveCrashed()).isTrue();
    worker.hoursPass("alive");
    beat();
    assertThat(worker.mayHaveCrashed()).isFalse();
    assertThat(state("killed")).isEqualTo("lost");
  }

  @Test
  void workerThatWasKilledDuringAPauseMakesNoMessageASuspect() {
    heartbeat.run(worker::status);
    worker.addAnother("killed", "paused", "-60");
    assertThat(worker.mayHaveCrashed()).isFalse();

    execute("update worker set running = 1 where id = 'killed'");
    assertThat(worker.mayHaveCrashed()).isTrue();
  }

  @Test
  void silentWorkerLosesItsClaimsAndItsRulesUntilItsNextHeartbeat() {
    TestHeartbeat silent = silentWorker(9);
    execute(
        "insert into deferred_claim values ('shop', 'orders', 'A', '"
            + silent.id
            + "', current_timestamp)");
    TestHeartbeat changed =
        new TestHeartbeat(database.jdbi(), "orders", ConsumerRules.DEFAULT.with(Rule.TAGS, "paid"));

    changed.beatSteadily(5);
    assertThat(changed.gate.state().processes()).isFalse();
    changed.beatSteadily(5);
    changed.beatSteadily(1);

    assertThat(changed.peers.gone()).containsExactly(silent.id);
    assertThat(changed.gate.state().processes()).isTrue();
    assertThat(TestDatabases.query(database.jdbi(), "select owner from deferred_claim")).isEmpty();
    silent.beat();
    changed.peers.check(changed.disconnected::contains);
    assertThat(changed.peers.gone()).isEmpty();
    assertThat(silent.gate.state().processes()).isFalse();
  }

  /** The second check reports the return. No change of a row triggers it after a short freeze. */
  @Test
  void workerThatFindsItselfGoneChecksAgainAfterItsNextHeartbeat() {
    TestSharedHeartbeat shared = new TestSharedHeartbeat(database.jdbi(), worker.member);
    worker.beatSteadily(1);
    execute("update worker set heartbeat_at = heartbeat_at - interval '2' second");
    execute("update worker set gone_at = heartbeat_at");
    shared.beat();
    worker.peers.check(worker.disconnected::contains);

    worker.beat();
    shared.beat();
    assertThat(worker.peers.isDue()).isTrue();

    worker.peers.check(worker.disconnected::contains);
    worker.beat();
    assertThat(worker.peers.isDue()).isFalse();
  }

  @Test
  void workerThatTheBrokerHasLostTooIsGoneSooner() {
    TestHeartbeat killed = silentWorker(3);
    worker.beatSteadily(1);
    assertThat(worker.peers.gone()).isEmpty();

    worker.disconnected.add(killed.id);
    worker.peers.check(worker.disconnected::contains);

    assertThat(worker.peers.gone()).containsExactly(killed.id);
  }

  @Test
  void workerWhoseOwnHeartbeatsWereLateJudgesNoOther() {
    worker.beatSteadily(10);
    worker.disconnected.add(silentWorker(20).id);

    worker.beat();
    worker.beatSteadily(7);

    assertThat(worker.peers.gone()).isEmpty();
  }

  @Test
  void workerThatStillConnectsToTheBrokerIsNotDeclaredGone() {
    worker.addAnother("connecting", "receiving", "-20");
    worker.disconnected.add("connecting");

    worker.beatSteadily(10);

    assertThat(worker.peers.gone()).isEmpty();
  }

  @Test
  void fatalErrorCountsAsACrashAtOnce() {
    worker.beatSteadily(1);
    TestHeartbeat failed = silentWorker(0);

    failed.heartbeat.markFailed();
    failed.heartbeat.end();

    assertThat(worker.mayHaveCrashed()).isTrue();
  }

  private TestHeartbeat silentWorker(int seconds) {
    TestHeartbeat other = new TestHeartbeat(database.jdbi(), "orders", ConsumerRules.DEFAULT);
    other.beatSteadily(1);
    execute(
        "update worker set heartbeat_at = heartbeat_at - interval '"
            + seconds
            + "' second where id = '"
            + other.id
            + "'");
    return other;
  }

  private String state(String id) {
    return database
        .jdbi()
        .withHandle(handle ->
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
        .withHandle(handle ->
            handle
                .createQuery(
                    "select concat(state, ' ', running, ' ', heartbeats) from worker"
                        + " order by heartbeats")
                .mapTo(String.class)
                .list());
  }
}
