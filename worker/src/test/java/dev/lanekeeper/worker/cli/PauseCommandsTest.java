package dev.lanekeeper.worker.cli;

import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.ProcessingFixture.CONSUMER_GROUP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.schedule.Deadline;
import dev.lanekeeper.core.store.consumer.ConsumerPause;
import dev.lanekeeper.core.store.consumer.ConsumerPauses;
import dev.lanekeeper.core.store.consumer.WorkerHealth;
import dev.lanekeeper.core.store.consumer.WorkerRow;
import dev.lanekeeper.core.store.consumer.WorkerRows;
import dev.lanekeeper.core.store.consumer.WorkerState;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.engine.internal.operate.Operator;
import dev.lanekeeper.engine.internal.operate.Rewind;
import dev.lanekeeper.testing.ClosedPort;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestNameServers;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The commands beside a worker whose row says "paused", but has no confirmation, as in 1.2.0. */
class PauseCommandsTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final WorkerRows rows = new WorkerRows();

  @AutoClose
  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.POSTGRESQL, OnExhausted.PARK, FirstSequence.ONE);

  @BeforeEach
  void addWorker() {
    fixture.process(sequenced("A", 1));
    var worker =
        new WorkerRow.Identity(CONSUMER_GROUP, "test", "app-7", 17, "1.2.0", "simple", List.of());
    fixture
        .database()
        .jdbi()
        .useTransaction(handle -> rows.insert(handle, "worker", worker, WorkerState.PAUSED));
  }

  @Test
  void pauseNamesAWorkerThatDoesNotConfirmAndFails() {
    CommandRun pause = run("pause", "--wait=1s");

    assertThat(pause.exitCode()).isEqualTo(75);
    assertThat(pause.err()).contains("app-7 (process 17)");
    assertThat(fixture.query("select reason from consumer_pause")).containsExactly("test");
  }

  @Test
  void pauseWaitsForTheConfirmation() throws Exception {
    assertThat(runUntilConfirmed("pause").exitCode()).isZero();
  }

  @Test
  void rewindWaitsForTheConfirmation() throws Exception {
    run("pause", "--wait=1s");

    try (ClosedPort nameServer = new ClosedPort()) {
      CommandRun rewind =
          runUntilConfirmed("rewind", "--to-restore", "--name-server=" + nameServer.address());

      assertThat(rewind.err()).as("the next step").contains("has no checkpoint");
    }
  }

  /** In a restored database, a worker counts as gone until it has reconnected. */
  @Test
  void rewindWaitsForAWorkerThatAppearsAfterThePlan() throws Exception {
    run("pause", "--wait=1s");
    var plan = new Rewind.Plan(List.of(), Optional.of("a warning"));

    try (ClosedPort nameServer = new ClosedPort()) {
      var nameServers = TestNameServers.at(nameServer.address());
      var rewind = new Rewind(fixture.database().jdbi(), nameServers, "test", CONSUMER_GROUP);
      var operator = new Operator("ada", "test");
      Deadline deadline = Deadline.after(TIMEOUT, System::nanoTime);
      Throwable refusal =
          callUntilConfirmed(
              () -> catchThrowable(() -> rewind.run(plan, operator, false, deadline)));

      assertThat(refusal).as("the next step").hasMessageContaining("--force");
    }
  }

  @Test
  void rewindRefusesAWorkerThatHasNotConfirmedByTheDeadline() throws IOException {
    run("pause", "--wait=1s");
    var plan = new Rewind.Plan(List.of(), Optional.empty());
    Deadline passed = Deadline.after(Duration.ZERO, System::nanoTime);

    try (ClosedPort nameServer = new ClosedPort()) {
      var nameServers = TestNameServers.at(nameServer.address());
      var rewind = new Rewind(fixture.database().jdbi(), nameServers, "test", CONSUMER_GROUP);

      assertThatThrownBy(() -> rewind.run(plan, new Operator("ada", "test"), false, passed))
          .hasMessageContaining("app-7 (process 17)");
    }
  }

  @Test
  void rewindRefusesAWorkerWithoutAPause() throws IOException {
    try (ClosedPort nameServer = new ClosedPort()) {
      CommandRun rewind = run("rewind", "--to-restore", "--name-server=" + nameServer.address());

      assertThat(rewind.exitCode()).isEqualTo(65);
      assertThat(rewind.err()).contains("pause them first");
    }
  }

  private CommandRun runUntilConfirmed(String... arguments) throws Exception {
    return callUntilConfirmed(() -> run(arguments));
  }

  private <T> T callUntilConfirmed(Callable<T> call) throws Exception {
    FutureTask<T> command = new FutureTask<>(call);
    Thread thread = Thread.ofPlatform().start(command);
    await()
        .atMost(TIMEOUT)
        .until(() ->
            command.isDone()
                || Stream.of(thread.getStackTrace())
                    .anyMatch(frame -> frame.getMethodName().equals("awaitPauses")));
    assertThat(command).isNotDone();
    fixture
        .database()
        .jdbi()
        .useHandle(handle -> {
          WorkerHealth health =
              WorkerHealth.GOOD.confirming(
                  new ConsumerPauses().current(handle, CONSUMER_GROUP).map(ConsumerPause::since));
          rows.heartbeat(handle, CONSUMER_GROUP, "worker", WorkerState.PAUSED, 0, health, true);
        });
    return command.get();
  }

  private CommandRun run(String... arguments) {
    return CommandRun.of(
        fixture,
        (_, _) -> Optional.empty(),
        Stream.concat(Stream.of(arguments), Stream.of("--reason=test")).toArray(String[]::new));
  }
}
