package dev.lanekeeper.core.consumer;

import static dev.lanekeeper.core.receive.ScriptedWorkers.CONSUMER_GROUP;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.CoreSettings;
import dev.lanekeeper.core.gate.Hindrance;
import dev.lanekeeper.core.receive.ScriptedConsumer;
import dev.lanekeeper.core.receive.ScriptedWorkers;
import dev.lanekeeper.core.schedule.Deadline;
import dev.lanekeeper.core.schedule.TimeSource;
import dev.lanekeeper.core.settings.ConsumerSettings;
import dev.lanekeeper.core.shared.SharedRuntime;
import dev.lanekeeper.core.store.consumer.ConsumerPauses;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.TestDatabases;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.jdbi.v3.core.statement.SqlLogger;
import org.jdbi.v3.core.statement.StatementContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;

/**
 * The commands {@code pause} and {@code rewind} trust the workers' rows. So a worker must not work
 * while its row is missing or paused. Each test runs the worker's tasks one by one.
 */
@ParameterizedClass
@EachDatabase
class MembershipTest {
  private static final String POLL = "a pause";
  private static final String GATE = "the gate";
  private static final String HEARTBEAT = "other workers";

  private final SharedRuntime shared = new SharedRuntime(TimeSource.SYSTEM);
  private final List<Throwable> fatal = new CopyOnWriteArrayList<>();
  private final Database database;
  private final WorkerRuntime worker;
  private final ManualWorker steps;
  private boolean secondPollHasEnded;

  MembershipTest(DatabaseProduct product) {
    database = TestDatabases.create(product);
    worker =
        ScriptedWorkers.create(
            database,
            shared,
            new ScriptedConsumer(),
            new ConsumerSettings(Map.of()).withDefault(CoreSettings.CONCURRENCY, 2),
            (_, _) -> Optional.empty(),
            fatal::add);
    steps = new ManualWorker(worker);
  }

  @AfterEach
  void close() {
    worker.stop();
    shared.stop(Deadline.after(Duration.ofMinutes(1), System::nanoTime));
    database.close();
    assertThat(fatal).isEmpty();
  }

  @Test
  void rowIsNoLongerPausedWhenTheWorkerContinues() {
    registerPausedAndResume();

    run(POLL);

    assertThat(isPaused()).isFalse();
    assertThat(column("state")).isEqualTo("receiving");
  }

  @Test
  void pauseThatBeginsWhileTheRowIsStillPausedKeepsTheWorkerPaused() {
    registerPausedAndResume();
    afterPoll(this::pause);

    run(POLL);

    assertThat(isPaused()).isTrue();
    run(HEARTBEAT);
    assertThat(column("state")).isEqualTo("paused");
  }

  @Test
  void pauseThatBeginsBeforeTheWorkerHasARowKeepsTheWorkerPaused() {
    afterPoll(this::pause);

    steps.register();

    assertThat(isPaused()).isTrue();
  }

  @Test
  void heartbeatDuringTheSecondPollNeitherWaitsNorReportsThePause() {
    registerPausedAndResume();
    afterSecondPoll(
        () -> CompletableFuture.runAsync(() -> run(HEARTBEAT)).orTimeout(30, SECONDS).join());

    run(POLL);

    assertThat(secondPollHasEnded).isTrue();
    assertThat(isPaused()).isFalse();
    assertThat(column("state")).isEqualTo("receiving");
  }

  /**
   * After an application has switched its pool to a copy, heartbeats can still use the original.
   */
  @Test
  void pauseEndsAlthoughTheReservedConnectionStillSeesIt() {
    assumeTrue(database.product() == DatabaseProduct.POSTGRESQL);
    pause();
    steps.register();
    String original = "create temporary table consumer_pause as select * from consumer_pause";
    worker.shared.reserved().useHandle(handle -> handle.execute(original));
    resume();

    run(POLL);

    assertThat(isPaused()).isFalse();
  }

  @Test
  void workerThatStopsDuringAPollStaysStopped() {
    registerPausedAndResume();
    afterPoll(worker.membership.heartbeat::end);

    run(POLL);

    assertThat(column("state")).isEqualTo("stopped");
  }

  @Test
  void workerThatStopsDuringTheSecondPollStaysStopped() {
    registerPausedAndResume();
    afterSecondPoll(worker.membership.heartbeat::end);

    run(POLL);
    run(HEARTBEAT);

    assertThat(column("state")).isEqualTo("stopped");
  }

  @Test
  void pausedWorkerIsBusyUntilItsLanesHaveHalted() {
    steps.register();
    pause();
    run(POLL);

    run(HEARTBEAT);
    assertThat(column("running")).isEqualTo("1");

    run(GATE);
    run(HEARTBEAT);
    assertThat(column("running")).isEqualTo("0");
  }

  /** A worker that stayed paused would hide the outage of a read-only database. */
  @Test
  void pauseEndsAlthoughTheRowCannotBeWritten() {
    registerPausedAndResume();
    execute("alter table worker add constraint stays_paused check (state = 'paused')");

    run(POLL);

    assertThat(column("state")).isEqualTo("paused");
    assertThat(isPaused()).isFalse();
  }

  @Test
  void pauseEndsAlthoughTheSecondPollFails() {
    registerPausedAndResume();
    afterSecondPoll(() -> {
      throw new IllegalStateException("the database does not answer");
    });

    run(POLL);

    assertThat(isPaused()).isFalse();
  }

  private void registerPausedAndResume() {
    pause();
    steps.register();
    run(HEARTBEAT);
    assertThat(column("state")).isEqualTo("paused");
    resume();
  }

  private void resume() {
    database.jdbi().useHandle(handle -> new ConsumerPauses().end(handle, CONSUMER_GROUP));
  }

  private void pause() {
    database
        .jdbi()
        .useTransaction(handle ->
            new ConsumerPauses().begin(handle, CONSUMER_GROUP, "ada", "disk", Optional.empty()));
  }

  private void afterSecondPoll(Runnable action) {
    AtomicInteger polls = new AtomicInteger();
    afterPoll(() -> {
      if (polls.incrementAndGet() == 2) {
        action.run();
        secondPollHasEnded = true;
      }
    });
  }

  /** Runs an action whenever the database has answered a poll. */
  private void afterPoll(Runnable action) {
    steps
        .polling()
        .setSqlLogger(
            new SqlLogger() {
              @Override
              public void logAfterExecution(StatementContext context) {
                if (context.getRawSql().startsWith("select author")) {
                  action.run();
                }
              }
            });
  }

  private void run(String name) {
    Task task =
        worker.tasks().stream().filter(each -> each.name.equals(name)).findAny().orElseThrow();
    task.steps.forEach(Runnable::run);
  }

  private boolean isPaused() {
    return worker.member().gate().has(Hindrance.PAUSED);
  }

  private String column(String name) {
    return TestDatabases.query(database.jdbi(), "select " + name + " from worker").get(0);
  }

  private void execute(String sql) {
    database.jdbi().useHandle(handle -> handle.execute(sql));
  }
}
