package dev.lanekeeper.core.consumer;

import static dev.lanekeeper.core.receive.ScriptedWorkers.CONSUMER_GROUP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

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
import dev.lanekeeper.core.store.consumer.WorkerRow;
import dev.lanekeeper.core.store.consumer.WorkerRows;
import dev.lanekeeper.core.store.consumer.WorkerState;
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
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.SqlLogger;
import org.jdbi.v3.core.statement.StatementContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;

/**
 * The commands {@code pause} and {@code rewind} trust a worker's confirmation. So a worker must not
 * work during a pause that it has confirmed, or that began before it had a row. Each test runs the
 * worker's tasks one by one.
 */
@ParameterizedClass
@EachDatabase
class MembershipTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final String POLL = "a pause";
  private static final String GATE = "the gate";
  private static final String HEARTBEAT = "other workers";
  private static final String OTHER_WORKER = "other";

  private final SharedRuntime shared = new SharedRuntime(TimeSource.SYSTEM);
  private final List<Throwable> fatal = new CopyOnWriteArrayList<>();
  private final ScriptedConsumer broker = new ScriptedConsumer();
  private final Database database;
  private final WorkerRuntime worker;
  private final ManualWorker steps;

  MembershipTest(DatabaseProduct product) {
    database = TestDatabases.create(product);
    worker =
        ScriptedWorkers.create(
            database,
            shared,
            broker,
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
  void pauseIsConfirmedOnlyAfterTheLanesHaveHalted() {
    steps.register();
    pause();

    run(POLL, HEARTBEAT);
    assertThat(column("state")).isEqualTo("paused");
    assertThat(column("running")).isEqualTo("0");
    assertThat(isConfirmed()).isFalse();

    run(GATE, HEARTBEAT);
    assertThat(isConfirmed()).isTrue();
  }

  @Test
  void pauseIsNotConfirmedWhileAHandlerRuns() {
    var hasStarted = new CompletableFuture<Boolean>();
    var mayEnd = new CompletableFuture<Boolean>();
    steps.register();
    var handler =
        CompletableFuture.runAsync(() ->
            worker.runAsHandler(() -> {
              hasStarted.complete(true);
              mayEnd.join();
            }));
    assertThat(hasStarted).succeedsWithin(TIMEOUT);
    pause();

    run(POLL, GATE, HEARTBEAT);
    boolean wasConfirmed = isConfirmed();
    mayEnd.complete(true);

    assertThat(wasConfirmed).isFalse();
    assertThat(handler).succeedsWithin(TIMEOUT);
    awaitConfirmation();
  }

  @Test
  void pauseIsNotConfirmedWhileAReceiveCallIsOpen() {
    var call = broker.leavesUnanswered();
    steps.register();
    run(GATE);
    await().atMost(TIMEOUT).until(() -> broker.unusedUnanswered() == 0);
    pause();

    run(POLL, GATE, HEARTBEAT);
    assertThat(isConfirmed()).isFalse();

    call.complete(List.of());
    awaitConfirmation();
  }

  @Test
  void workerThatWaitsForOtherRulesConfirmsAPause() {
    steps.register();
    addWorkerOfAnotherTopic();
    run(HEARTBEAT);
    pause();

    run(POLL, GATE, HEARTBEAT);

    assertThat(worker.member().gate().has(Hindrance.NOT_ADMITTED)).isTrue();
    assertThat(isConfirmed()).isTrue();
  }

  @Test
  void confirmationDoesNotCountForTheNextPause() {
    registerPausedAndResume();
    run(POLL);
    assertThat(isPaused()).isFalse();

    pause();

    assertThat(column("state")).isEqualTo("paused");
    assertThat(isConfirmed()).isFalse();
    run(POLL, GATE, HEARTBEAT);
    assertThat(isConfirmed()).isTrue();
  }

  @Test
  void pauseThatReplacesAnotherIsConfirmedToo() {
    registerPausedAndResume();
    pause();

    run(POLL, GATE, HEARTBEAT);

    assertThat(isConfirmed()).isTrue();
  }

  @Test
  void startingWorkerHasARowBeforeItLooksForAPause() {
    List<String> rows = new CopyOnWriteArrayList<>();
    afterPoll(() -> rows.add(column("count(*)")));

    steps.register();

    assertThat(rows).containsExactly("1");
  }

  @Test
  void workerThatCannotLookForAPauseDoesNotStart() {
    afterPoll(() -> {
      throw new IllegalStateException("the database does not answer");
    });

    assertThatThrownBy(steps::register).hasMessageContaining("does not answer");
  }

  @Test
  void stoppingWorkerReportsNeitherWorkNorAConfirmation() {
    steps.register();
    pause();

    worker.membership.heartbeat.reportStopping();

    assertThat(column("running")).isEqualTo("0");
    assertThat(isConfirmed()).isFalse();
  }

  /** On H2, a write would wait for the open transaction, such as another consumer's. */
  @Test
  void pauseEndsWithOnePollBesideAnOpenTransaction() {
    registerPausedAndResume();
    String heartbeats = column("heartbeats");
    AtomicInteger polls = new AtomicInteger();
    afterPoll(polls::incrementAndGet);

    try (Handle handler = database.jdbi().open()) {
      handler.useTransaction(_ -> run(POLL));
    }

    assertThat(isPaused()).isFalse();
    assertThat(polls).hasValue(1);
    assertThat(column("heartbeats")).isEqualTo(heartbeats);
  }

  private void registerPausedAndResume() {
    pause();
    steps.register();
    assertThat(isPaused()).isTrue();
    run(GATE, HEARTBEAT);
    assertThat(isConfirmed()).isTrue();
    database.jdbi().useHandle(handle -> new ConsumerPauses().end(handle, CONSUMER_GROUP));
  }

  private void pause() {
    database
        .jdbi()
        .useTransaction(handle ->
            new ConsumerPauses().begin(handle, CONSUMER_GROUP, "ada", "disk", Optional.empty()));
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

  private void run(String... names) {
    for (String name : names) {
      Task task =
          worker.tasks().stream().filter(each -> each.name.equals(name)).findAny().orElseThrow();
      task.steps.forEach(Runnable::run);
    }
  }

  private void addWorkerOfAnotherTopic() {
    var rows = new WorkerRows();
    var other =
        new WorkerRow.Identity(CONSUMER_GROUP, "other", "app-7", 17, "1.2.0", "simple", List.of());
    database
        .jdbi()
        .useTransaction(handle -> {
          var health = rows.list(handle, CONSUMER_GROUP).getFirst().health().orElseThrow();
          rows.insert(handle, OTHER_WORKER, other, WorkerState.RECEIVING);
          rows.reportHealth(handle, CONSUMER_GROUP, OTHER_WORKER, health);
        });
  }

  private void awaitConfirmation() {
    await()
        .atMost(TIMEOUT)
        .until(() -> {
          run(HEARTBEAT);
          return isConfirmed();
        });
  }

  private boolean isConfirmed() {
    return database
        .jdbi()
        .withHandle(handle ->
            new WorkerRows()
                .others(handle, CONSUMER_GROUP, OTHER_WORKER)
                .getFirst()
                .confirms(new ConsumerPauses().current(handle, CONSUMER_GROUP).orElseThrow()));
  }

  private boolean isPaused() {
    return worker.member().gate().has(Hindrance.PAUSED);
  }

  private String column(String name) {
    return TestDatabases.query(database.jdbi(), "select " + name + " from worker").get(0);
  }
}
