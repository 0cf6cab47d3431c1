package dev.lanekeeper.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.benchmark.consumer.Disturbance;
import dev.lanekeeper.benchmark.consumer.Subject;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import java.util.List;
import org.junit.jupiter.api.Test;

class IsolationResultTest {
  @Test
  void tableHasMillisecondsAndMarksAStoppedListener() {
    assertThat(result().table().toString())
        .contains(
            "| MariaDB, classic ordered listener | 10 | 2,000 | stops |",
            "2 workers | 20 | 100 | 30 |");
  }

  @Test
  void goalsAreMissedOnlyAboveTheirLimits() {
    IsolationResult result = result();
    Goals goals = new Goals();
    result.check(goals);
    assertThat(goals.misses()).isEmpty();

    result.add(new Deployment(DatabaseProduct.MARIADB, Subject.E, 2), Disturbance.SLOW, 304);
    result.check(goals);

    assertThat(goals.misses())
        .satisfiesExactly(
            miss -> assertThat(miss).endsWith("÷ listener is 0.101; the goal is at most 0.1"),
            miss -> assertThat(miss).endsWith("÷ all healthy is 10.100; the goal is at most 5.0"));
  }

  @Test
  void healthyLatencyIsComparedWithinEachRound() {
    IsolationResult result = result();
    Deployment listener = result.deployments().get(0);
    Deployment simple = result.deployments().get(1);
    result.add(listener, Disturbance.HEALTHY, 5);
    result.add(simple, Disturbance.HEALTHY, 31);
    result.add(listener, Disturbance.HEALTHY, 30);
    result.add(simple, Disturbance.HEALTHY, 60);
    Goals goals = new Goals();

    result.check(goals);

    assertThat(result.table().toString()).contains("| 31 (20 to 60) |");
    assertThat(goals.misses())
        .singleElement()
        .asString()
        .endsWith("is 26.000; the goal is at most 25.0");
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
    result.add(listener, Disturbance.HEALTHY, 10);
    result.add(listener, Disturbance.SLOW, 2000);
    result.add(simple, Disturbance.HEALTHY, 20);
    result.add(simple, Disturbance.SLOW, 100);
    result.add(simple, Disturbance.POISON, 30);
    return result;
  }
}
