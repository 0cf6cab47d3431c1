package dev.lanekeeper.benchmark;

import dev.lanekeeper.benchmark.consumer.Disturbance;
import dev.lanekeeper.benchmark.consumer.PlainEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/**
 * Generates the events of one topic, and checks that the handler applied them in order and without
 * duplicates. Not thread-safe.
 */
final class SentEvents {
  private final List<PlainEvent> events = new ArrayList<>();
  private final Random random = new Random(7);
  private final int healthyGroups;

  SentEvents(int healthyGroups) {
    this.healthyGroups = healthyGroups;
  }

  PlainEvent next(Disturbance scenario) {
    int number = events.size();
    Disturbance behavior = scenario.affects(number) ? scenario : Disturbance.HEALTHY;
    String group =
        switch (behavior) {
          case HEALTHY -> "healthy-" + random.nextInt(healthyGroups);
          case HOT -> "hot";
          case FLAKY, SLOW, POISON -> "disturbed-" + number;
        };
    PlainEvent event = new PlainEvent(group, number, behavior);
    events.add(event);
    return event;
  }

  int count(Disturbance behavior) {
    return (int) events.stream().filter(event -> event.behavior() == behavior).count();
  }

  /**
   * Returns the number of events that the handler can apply, which excludes those that always fail.
   */
  int applicable() {
    return events.size() - count(Disturbance.POISON);
  }

  /**
   * Describes the first event that was applied twice, or after a later event of its group.
   *
   * @param applied event numbers in the order in which the handler inserted them
   */
  Optional<String> firstViolation(List<Integer> applied) {
    Map<String, Integer> lastOfGroup = new HashMap<>();
    for (int number : applied) {
      String group = events.get(number).messageGroup();
      Integer previous = lastOfGroup.put(group, number);
      if (previous != null && previous >= number) {
        return Optional.of(
            "group " + group + ": event " + number + " was applied after event " + previous);
      }
    }
    return Optional.empty();
  }
}
