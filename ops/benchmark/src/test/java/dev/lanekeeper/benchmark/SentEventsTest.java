package dev.lanekeeper.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.benchmark.consumer.Disturbance;
import java.util.List;
import org.junit.jupiter.api.Test;

class SentEventsTest {
  @Test
  void twoPercentOfEventsMisbehave() {
    assertThat(hundredEvents(Disturbance.POISON).applicable()).isEqualTo(98);
  }

  @Test
  void groupsMayOvertakeEachOther() {
    assertThat(hundredEvents(Disturbance.HOT).firstViolation(List.of(1, 2, 0, 5))).isEmpty();
  }

  @Test
  void wrongOrderWithinAGroupIsAViolation() {
    assertThat(hundredEvents(Disturbance.HOT).firstViolation(List.of(5, 0)))
        .contains("group hot: event 0 was applied after event 5");
  }

  @Test
  void duplicateIsAViolation() {
    assertThat(hundredEvents(Disturbance.HOT).firstViolation(List.of(0, 1, 0)))
        .contains("group hot: event 0 was applied after event 0");
  }

  private static SentEvents hundredEvents(Disturbance scenario) {
    SentEvents events = new SentEvents(1);
    for (int i = 0; i < 100; i++) {
      events.next(scenario);
    }
    return events;
  }
}
