package dev.lanekeeper.engine.internal.operate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.store.consumer.ConsumerPause;
import dev.lanekeeper.core.store.consumer.WorkerHealth;
import dev.lanekeeper.core.store.consumer.WorkerRow;
import dev.lanekeeper.core.store.consumer.WorkerRows;
import dev.lanekeeper.core.store.consumer.WorkerState;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.TestDatabases;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;

/** Tests operator actions on consumer groups, on every database. */
@ParameterizedClass
@EachDatabase
class ConsumerOperationsTest {
  private static final String GROUP = "shop";
  private static final Operator ADA = new Operator("ada", "new disk");

  private final Database database;
  private final ConsumerOperations operations;
  private final WorkerRows workers = new WorkerRows();

  ConsumerOperationsTest(DatabaseProduct product) {
    database = TestDatabases.create(product);
    operations = new ConsumerOperations(database.jdbi());
  }

  @AfterEach
  void close() {
    database.close();
  }

  @Test
  void pauseLastsUntilItIsResumed() {
    operations.pause(GROUP, ADA, Optional.empty());
    assertThat(operations.status("another").pause()).isEmpty();
    ConsumerPause pause = operations.status(GROUP).pause().orElseThrow();
    assertThat(pause.author()).isEqualTo("ada");
    assertThat(pause.reason()).isEqualTo("new disk");
    assertThat(pause.until()).isEmpty();

    operations.resume(GROUP, new Operator("bob", "done"));
    assertThat(operations.status(GROUP).pause()).isEmpty();
    List<String> actions =
        database
            .jdbi()
            .withHandle(handle ->
                handle
                    .createQuery(
                        "select concat(action, ' ', author) from operator_action order by number")
                    .mapTo(String.class)
                    .list());
    assertThat(actions).containsExactly("pause-consumer ada", "resume-consumer bob");
    assertThatThrownBy(() -> operations.resume(GROUP, ADA))
        .isInstanceOf(NotPossibleException.class)
        .hasMessageContaining("shop is not paused");
  }

  @Test
  void pauseOfRunningWorkersReplacesOnlyAnExpiredPause() {
    Instant now = Instant.now();
    operations.pause(
        GROUP, new Operator("eve", "over"), Optional.of(now.minus(Duration.ofDays(1))));
    operations.pauseIfRunning(GROUP, ADA, Optional.empty());

    assertThatThrownBy(() ->
            operations.pauseIfRunning(
                GROUP, new Operator("bob", "late"), Optional.of(now.plus(Duration.ofHours(1)))))
        .hasMessageContaining("already paused by ada");
    assertThat(operations.status(GROUP).pause().orElseThrow().until()).isEmpty();
  }

  @Test
  void timedPauseExpires() {
    Instant later = Instant.now().plus(Duration.ofHours(1));
    operations.pause(GROUP, ADA, Optional.of(later));
    assertThat(operations.status(GROUP).pause().flatMap(ConsumerPause::until)).isPresent();
    operations.pause(GROUP, ADA, Optional.of(later.minus(Duration.ofDays(1))));
    assertThat(operations.status(GROUP).pause()).isEmpty();
  }

  @Test
  void workerThatDisappearedIsShownAsLostAndIsNotWaitedFor() {
    start("runs");
    start("lost");
    database
        .jdbi()
        .useHandle(handle ->
            handle.execute(
                "update worker set heartbeat_at = heartbeat_at - interval '1' minute"
                    + " where id = 'lost'"));
    ConsumerStatus status = operations.status(GROUP);
    assertThat(status.workers())
        .extracting(worker -> worker.identity().host() + " " + worker.isAlive())
        .containsExactly("host-of-runs true", "host-of-lost false");
    assertThat(status.unpausedWorkers()).hasSize(1);

    operations.pause(GROUP, ADA, Optional.empty());
    reportPaused("runs", operations.status(GROUP).pause().map(ConsumerPause::since));
    assertThat(operations.status(GROUP).unpausedWorkers()).isEmpty();
  }

  @Test
  void onlyAConfirmationOfTheCurrentPauseCounts() {
    List.of("current", "earlier", "old").forEach(this::start);
    operations.pause(GROUP, ADA, Optional.empty());
    reportPaused("earlier", operations.status(GROUP).pause().map(ConsumerPause::since));
    operations.pause(GROUP, ADA, Optional.empty());
    reportPaused("current", operations.status(GROUP).pause().map(ConsumerPause::since));
    reportPaused("old", Optional.empty());

    assertThatThrownBy(operations.status(GROUP)::requirePaused)
        .isInstanceOf(NotPossibleException.class)
        .hasMessageContainingAll("host-of-earlier (process 17)", "host-of-old (process 17)")
        .hasMessageNotContaining("host-of-current");

    operations.resume(GROUP, ADA);
    assertThat(operations.status(GROUP).unpausedWorkers()).hasSize(3);
  }

  private void reportPaused(String id, Optional<Instant> confirmed) {
    WorkerHealth health = WorkerHealth.GOOD.confirming(confirmed);
    database
        .jdbi()
        .useHandle(
            handle -> workers.heartbeat(handle, GROUP, id, WorkerState.PAUSED, 0, health, false));
  }

  private void start(String id) {
    WorkerRow.Identity worker =
        new WorkerRow.Identity(GROUP, "orders", "host-of-" + id, 17, "1.0", "push", List.of());
    database
        .jdbi()
        .useTransaction(handle -> workers.insert(handle, id, worker, WorkerState.RECEIVING));
  }
}
