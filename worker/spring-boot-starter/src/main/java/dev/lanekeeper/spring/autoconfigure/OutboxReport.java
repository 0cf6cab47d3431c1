package dev.lanekeeper.spring.autoconfigure;

import dev.lanekeeper.engine.Lanekeeper;
import dev.lanekeeper.engine.OutboxHealth;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Describes the outbox for the health indicator and the endpoint. Stateless. */
final class OutboxReport {
  private OutboxReport() {}

  /**
   * Returns the outbox's health. A stuck outbox is not {@code DOWN}: its purpose is to keep the
   * service working while the broker is unavailable.
   */
  static HealthReport health(Lanekeeper engine) {
    List<OutboxHealth> topics = engine.outboxHealth();
    Map<String, Object> details = new LinkedHashMap<>();
    details.put("unsent", topics.stream().mapToLong(OutboxHealth::unsent).sum());
    details.put(
        "oldestSeconds",
        topics.stream().mapToLong(topic -> topic.oldestAge().toSeconds()).max().orElse(0));
    details.put("failedSends", topics.stream().mapToLong(OutboxHealth::failedSends).sum());
    details.put("topics", topics.stream().map(OutboxReport::describe).toList());
    details.put("localDelivery", engine.deliversLocally());
    return new HealthReport(
        topics.stream().anyMatch(OutboxHealth::isStuck) ? "UNKNOWN" : "UP", details);
  }

  private static Map<String, Object> describe(OutboxHealth topic) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("topic", topic.topic());
    fields.put("unsent", topic.unsent());
    fields.put("oldestSeconds", topic.oldestAge().toSeconds());
    fields.put("failedSends", topic.failedSends());
    topic.lastError().ifPresent(error -> fields.put("lastError", error));
    return fields;
  }
}
