package dev.lanekeeper.core.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.core.gate.Gate;
import dev.lanekeeper.core.gate.Hindrance;
import dev.lanekeeper.core.process.failure.CircuitBreaker;
import dev.lanekeeper.core.schedule.Scheduler;
import dev.lanekeeper.core.schedule.TimeSource;
import dev.lanekeeper.core.telemetry.OutageLog;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Maintenance of a worker to which no message comes. */
class HousekeepingTest {
  private final List<Throwable> fatal = new ArrayList<>();
  private long now;
  private boolean databaseAway;
  private int rounds;
  private final Gate gate = new Gate();
  private final CircuitBreaker outage =
      new CircuitBreaker(
          CircuitBreaker.Side.SETTLING, gate, Duration.ofSeconds(10), () -> now, new OutageLog());
  @AutoClose private final Scheduler scheduler = new Scheduler("", TimeSource.SYSTEM);
  private final Housekeeping housekeeping = new Housekeeping(scheduler, gate, outage, fatal::add);
  private final Runnable maintenance =
      housekeeping.add(Task.background("things", Duration.ZERO, this::work));
  private final CountDownLatch never = new CountDownLatch(1);

  private String state = "08006";

  @AfterEach
  void close() {
    assertThat(fatal).isEmpty();
  }

  @Test
  void intermittentFailuresAreNotAnOutage() {
    for (int i = 0; i < 5; i++) {
      databaseAway = true;
      runFor(4);
      databaseAway = false;
      runFor(36);
    }
    assertThat(outage.isOpen()).isFalse();
  }

  @Test
  void lastingDatabaseFailureIsAnOutageThatSuspendsMaintenance() {
    databaseStaysAway();
  }

  private void databaseStaysAway() {
    databaseAway = true;
    runFor(14);
    assertThat(outage.isOpen()).isTrue();
    gate.set(Hindrance.AWAITING_TRIAL, true);
    int before = rounds;
    runFor(60);
    assertThat(rounds).isEqualTo(before);
  }

  /** Also while no message comes whose failure would show it. */
  @Test
  void missingTableIsAnOutage() {
    state = "42P01";
    databaseStaysAway();
  }

  @Test
  void urgentTaskRunsWhileAllOthersAreBlocked() throws InterruptedException {
    List<Task> tasks = new ArrayList<>();
    CountDownLatch blocked = new CountDownLatch(16);
    for (int i = 0; i < 8; i++) {
      tasks.add(Task.background("blocked", Duration.ZERO, blocked::countDown, this::block));
      tasks.add(Task.urgent("blocked", Duration.ZERO, blocked::countDown, this::block));
    }
    Semaphore runs = new Semaphore(0);
    tasks.add(Task.urgent("recovery", Duration.ofMillis(100), runs::release));
    housekeeping.start(tasks);
    assertThat(blocked.await(30, TimeUnit.SECONDS)).isTrue();
    runs.drainPermits();

    assertThat(runs.tryAcquire(3, 30, TimeUnit.SECONDS)).isTrue();
    housekeeping.stop(Duration.ZERO);
  }

  @Test
  void pauseSuspendsOnlyOrdinaryTasks() {
    List<String> runs = new ArrayList<>();
    gate.set(Hindrance.PAUSED, true);

    Stream.of(
            Task.urgent("a", Duration.ZERO, () -> runs.add("ordinary")),
            Task.urgent("b", Duration.ZERO, () -> runs.add("always")).always())
        .map(housekeeping::add)
        .forEach(Runnable::run);

    assertThat(runs).containsExactly("always");
  }

  @Test
  void taskThatOutlastsTheStartOfAPauseIsReported() throws InterruptedException {
    CountDownLatch started = new CountDownLatch(1);
    housekeeping.start(
        List.of(Task.background("slow", Duration.ZERO, started::countDown, this::block)));
    assertThat(started.await(30, TimeUnit.SECONDS)).isTrue();

    gate.set(Hindrance.PAUSED, true);

    assertThat(housekeeping.running()).isEqualTo(1);
    housekeeping.stop(Duration.ZERO);
  }

  private void block() {
    try {
      never.await();
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }

  private void runFor(int seconds) {
    for (int second = 0; second < seconds; second += 2) {
      maintenance.run();
      now += Duration.ofSeconds(2).toNanos();
    }
  }

  private void work() {
    rounds++;
    if (databaseAway) {
      throw new IllegalStateException(new SQLException("no connection", state));
    }
  }
}
