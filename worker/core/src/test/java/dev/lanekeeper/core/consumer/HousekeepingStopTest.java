package dev.lanekeeper.core.consumer;

import static dev.lanekeeper.testing.Messages.sequenced;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.gate.Gate;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.process.failure.CircuitBreaker;
import dev.lanekeeper.core.schedule.Scheduler;
import dev.lanekeeper.core.schedule.TimeSource;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.telemetry.OutageLog;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestDelivery;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class HousekeepingStopTest {
  private static final Duration LONG = Duration.ofSeconds(30);
  private static final String TAKE_AWAY = "alter table attempt rename to attempt_elsewhere";
  private static final String BRING_BACK = "alter table attempt_elsewhere rename to attempt";

  private final AtomicBoolean stopping = new AtomicBoolean();
  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.H2, OnExhausted.PARK, FirstSequence.ONE);
  @AutoClose private final Scheduler scheduler = new Scheduler("", TimeSource.SYSTEM);
  private final Housekeeping last =
      new Housekeeping(
          scheduler,
          new Gate(),
          new CircuitBreaker(
              CircuitBreaker.Side.SETTLING, new Gate(), LONG, System::nanoTime, new OutageLog()),
          _ -> {});
  private final CountDownLatch running = new CountDownLatch(1);
  private final CountDownLatch goOn = new CountDownLatch(1);
  private final AtomicBoolean interrupted = new AtomicBoolean();
  private final AtomicBoolean ended = new AtomicBoolean();

  HousekeepingStopTest() {
    last.add(
        Task.urgent("writes", LONG)
            .atStop(() -> {
              stopping.set(true);
              fixture.processing().pendingWrites().flush();
            }));
  }

  @AfterEach
  void close() {
    goOn.countDown();

    fixture.close();
  }

  @Test
  void runningMaintenanceIsAllowedToFinish() throws Exception {
    startMaintenance();
    Thread stop = new Thread(() -> runLast(LONG));
    stop.start();
    await().atMost(LONG).untilTrue(stopping);
    assertThat(ended).isFalse();
    goOn.countDown();
    stop.join(LONG.toMillis());
    assertThat(ended).isTrue();
    assertThat(interrupted).isFalse();
  }

  @Test
  void maintenanceThatTakesTooLongIsInterrupted() throws Exception {
    startMaintenance();
    last.stop(Duration.ofMillis(50));
    await().atMost(LONG).untilTrue(interrupted);
  }

  @Test
  void attemptRecordedDuringAnOutageIsRemovedWhenTheWorkerStops() throws Exception {
    oweAnAttempt();
    execute(BRING_BACK);
    assertThat(fixture.query("select count(started_by) from attempt")).containsExactly("1");
    last.stop(LONG);
    assertThat(fixture.query("select count(started_by) from attempt")).containsExactly("0");
    assertThat(fixture.processing().pendingWrites().size()).isZero();
  }

  @Test
  void attemptStaysRecordedWhileTheDatabaseIsUnavailable() throws Exception {
    oweAnAttempt();
    last.stop(LONG);
    assertThat(fixture.processing().pendingWrites().size()).isEqualTo(1);
    execute(BRING_BACK);
    assertThat(fixture.query("select count(started_by) from attempt")).containsExactly("1");
  }

  @Test
  void waitForAnUnresponsiveDatabaseIsBounded() throws Exception {
    oweAnAttempt();
    execute(BRING_BACK);
    fixture
        .database()
        .jdbi()
        .useTransaction(holder -> {
          holder.execute("update attempt set started = started");
          long begun = System.nanoTime();
          last.stop(Duration.ofMillis(50));
          assertThat(Duration.ofNanos(System.nanoTime() - begun))
              .isLessThan(Duration.ofSeconds(3)); // The lock time-out is 5 s.
        });
    assertThat(fixture.processing().pendingWrites().size()).isEqualTo(1);
  }

  /** A message is handed back whose attempt could not be taken off the record. */
  private void oweAnAttempt() {
    TestDelivery run = TestDelivery.repeated();
    fixture.handlerDoes((_, _) -> {
      fixture.database().reading().useHandle(other -> other.execute(TAKE_AWAY));
      throw new SQLTransientConnectionException("no connection");
    });
    assertThat(fixture.process(sequenced("A", 1), run)).isInstanceOf(Outcome.TryAgain.class);
    assertThat(fixture.processing().pendingWrites().size()).isEqualTo(1);
  }

  private void execute(String sql) {
    fixture.database().jdbi().useHandle(handle -> handle.execute(sql));
  }

  private void work() {
    running.countDown();
    try {
      goOn.await();
      ended.set(true);
    } catch (InterruptedException cutOff) {
      interrupted.set(true);
    }
  }

  private void startMaintenance() throws InterruptedException {
    last.start(List.of(Task.background("work", LONG, this::work)));
    assertThat(running.await(LONG.toSeconds(), TimeUnit.SECONDS)).isTrue();
  }

  private void runLast(Duration limit) {
    try {
      last.stop(limit);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }
}
