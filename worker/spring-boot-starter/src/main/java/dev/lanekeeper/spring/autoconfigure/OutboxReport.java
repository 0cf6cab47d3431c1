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
   * service working while the broker is unavailable. It has no errors, because they can quote
   * messages, and health is often public.
   */
  static HealthReport health(Lanekeeper engine) {
    boolean isStuck = engine.outboxHealth().stream().anyMatch(OutboxHealth::isStuck);
    return new HealthReport(isStuck ? "UNKNOWN" : "UP", details(engine, false));
  }

  static Map<String, Object> details(Lanekeeper engine, boolean showsErrors) {
    List<OutboxHealth> topics = engine.outboxHealth();
    Map<String, Object> details = new LinkedHashMap<>();
    details.put("unsent", topics.stream().mapToLong(OutboxHealth::unsent).sum());
    details.put(
        "oldestSeconds",
        topics.stream().mapToLong(topic -> topic.oldestAge().toSeconds()).max().orElse(0));
    details.put("failedSends", topics.stream().mapToLong(OutboxHealth::failedSends).sum());
    details.put("topics", topics.stream().map(topic -> describe(topic, showsErrors)).toList());
    details.put("localDelivery", engine.deliversLocally());
    return details;
  }

  private static Map<String, Object> describe(OutboxHealth topic, boolean showsErrors) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("topic", topic.topic());
    fields.put("unsent", topic.unsent());
    fields.put("oldestSeconds", topic.oldestAge().toSeconds());
    fields.put("failedSends", topic.failedSends());
    topic.lastError().filter(_ -> showsErrors).ifPresent(error -> fields.put("lastError", error));
    return fields;
  }
}
