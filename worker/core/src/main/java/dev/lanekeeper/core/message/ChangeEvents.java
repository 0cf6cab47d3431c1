package dev.lanekeeper.core.message;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lanekeeper.api.internal.CanonicalJson;
import tools.jackson.databind.JsonNode;

/** Recognizes the messages of change data capture that lack the usual fields. Stateless. */
final class ChangeEvents {
  private ChangeEvents() {}

  /**
   * Returns whether the body is the JSON value null, which Canal sends to queues without a change.
   */
  static boolean hasNullBody(RawMessage raw) {
    return raw.content().json().isNull();
  }

  /** Returns whether the message is a Debezium event. */
  static boolean isDebezium(RawMessage raw) {
    return source(raw).has("connector");
  }

  /** Returns the field with the time at which Debezium has emitted an event, in nanoseconds. */
  static String emissionTimeField(RawMessage raw) {
    return "json:" + envelopePointer(raw) + "/ts_ns";
  }

  private static JsonNode source(RawMessage raw) {
    return raw.content().json().at(envelopePointer(raw) + "/source");
  }

  private static String envelopePointer(RawMessage raw) {
    return raw.content().json().has("payload") ? "/payload" : "";
  }

  /**
   * Returns whether a Debezium event lacks a key for a known reason. A row of an incremental
   * snapshot has no position in the log, and older versions write no {@code ts_ns}.
   */
  static boolean omits(KeyExpression key, RawMessage raw) {
    return key.readsBody()
        && !key.isPresentIn(raw)
        && isDebezium(raw)
        && ("incremental".equals(source(raw).path("snapshot").stringValue(null))
            || key.value().equals(emissionTimeField(raw)));
  }

  /**
   * Returns the payload of a key that includes its Kafka Connect schema, and any other key
   * unchanged.
   */
  static String withoutSchema(String key) {
    JsonNode json = new MessageBody(key.getBytes(UTF_8)).json();
    return json.has("schema") && json.has("payload")
        ? new String(CanonicalJson.write(json.path("payload")), UTF_8)
        : key;
  }
}
