package dev.lanekeeper.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.benchmark.consumer.Disturbance;
import dev.lanekeeper.benchmark.consumer.Subject;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import java.util.List;
import org.junit.jupiter.api.Test;

class IsolationResultTest {
  @Test
  void tableHasBothRatiosAndMarksAStoppedListener() {
    assertThat(result().table().toString())
        .contains(
            "| MariaDB, classic ordered listener | 10 ms | 2,000 ms | stops |",
            "2 workers | 20 ms (2.000; 1.0) | 100 ms (0.050; 5.0) | 30 ms (n/a; 1.5) |");
  }

  @Test
  void goalsAreMissedOnlyAboveTheirLimits() {
    IsolationResult result = result();
    Goals goals = new Goals();
    result.check(goals);
    assertThat(goals.misses()).isEmpty();

    result.put(new Deployment(DatabaseProduct.MARIADB, Subject.E, 2), Disturbance.SLOW, 202);
    result.check(goals);

    assertThat(goals.misses())
        .satisfiesExactly(
            miss -> assertThat(miss).endsWith("÷ listener is 0.101; the goal is at most 0.1"),
            miss -> assertThat(miss).endsWith("÷ all healthy is 10.100; the goal is at most 5.0"));
  }

  @Test
  void barsAreProportionalToLatency() {
    assertThat(IsolationChart.of(result()))
        .containsPattern("\"other\".* width=\"460\"")
        .containsPattern("\"ours\".* width=\"23\"")
        .contains(">stops<");
  }

  private static IsolationResult result() {
    Deployment listener = Deployment.listener(DatabaseProduct.MARIADB);
    Deployment simple = new Deployment(DatabaseProduct.MARIADB, Subject.E, 2);
    IsolationResult result =
        new IsolationResult(
            List.of(listener, simple),
            List.of(Disturbance.HEALTHY, Disturbance.SLOW, Disturbance.POISON));
    result.put(listener, Disturbance.HEALTHY, 10);
    result.put(listener, Disturbance.SLOW, 2000);
    result.put(simple, Disturbance.HEALTHY, 20);
    result.put(simple, Disturbance.SLOW, 100);
    result.put(simple, Disturbance.POISON, 30);
    return result;
  }
}
