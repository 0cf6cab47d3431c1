package dev.lanekeeper.engine.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.engine.internal.receive.CircuitBreaker;
import dev.lanekeeper.engine.internal.telemetry.OutageLog;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Maintenance of a worker to which no message comes. */
class MaintenanceTaskTest {
  private final List<Throwable> fatal = new ArrayList<>();
  private long now;
  private boolean databaseAway;
  private int rounds;
  private final CircuitBreaker outage =
      new CircuitBreaker(
          CircuitBreaker.Side.SETTLING, Duration.ofSeconds(10), () -> now, new OutageLog());
  private final MaintenanceTask maintenance =
      new MaintenanceTask("things", List.of(this::work), outage, fatal::add);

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
