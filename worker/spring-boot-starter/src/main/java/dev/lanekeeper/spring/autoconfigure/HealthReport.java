package dev.lanekeeper.spring.autoconfigure;

import dev.lanekeeper.engine.ConsumerHealth;
import dev.lanekeeper.engine.LaneConsumer;
import dev.lanekeeper.engine.Lanekeeper;
import java.util.Map;
import java.util.TreeMap;

/**
 * The engine's health, independent of the version of Spring Boot. Parked groups appear in the
 * details but do not affect the status, because other groups continue. Immutable.
 */
record HealthReport(String status, Map<String, Object> details) {
  static HealthReport of(Lanekeeper engine) {
    Map<String, Object> details = new TreeMap<>();
    boolean down = false;
    boolean ready = true;
    for (LaneConsumer consumer : engine.consumers()) {
      ConsumerHealth health = consumer.health();
      boolean hasPausedItself =
          health.state() == ConsumerHealth.State.PAUSED && health.problem().isPresent();
      down |= hasPausedItself || !health.isAlive() || health.state() == ConsumerHealth.State.OUTAGE;
      ready &= health.isReady();
      details.put(key(engine, consumer), details(consumer, health));
    }
    if (down) {
      return new HealthReport("DOWN", details);
    }
    return new HealthReport(ready ? "UP" : "UNKNOWN", details);
  }

  /** Returns the consumer group, or {@code GROUP@TOPIC} if it has several topics. */
  private static String key(Lanekeeper engine, LaneConsumer consumer) {
    String group = consumer.consumerGroup();
    long topics =
        engine.consumers().stream().filter(other -> other.consumerGroup().equals(group)).count();
    return topics == 1 ? group : group + "@" + consumer.topic();
  }

  static Map<String, Object> details(LaneConsumer consumer, ConsumerHealth health) {
    Map<String, Object> own =
        new TreeMap<>(
            Map.of(
                "topic",
                consumer.topic(),
                "state",
                health.state(),
                "parkedGroups",
                health.parkedGroups(),
                "heldMessages",
                health.heldMessages(),
                "deadLetters",
                health.deadLetters()));
    health.problem().ifPresent(problem -> own.put("problem", problem));
    return own;
  }
}
