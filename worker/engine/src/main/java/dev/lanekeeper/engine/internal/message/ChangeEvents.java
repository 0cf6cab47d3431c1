package dev.lanekeeper.engine.internal.message;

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

  /** Returns the JSON Pointer of the object that describes the origin of a Debezium event. */
  static String sourcePointer(RawMessage raw) {
    return raw.content().json().has("payload") ? "/payload/source" : "/source";
  }

  /**
   * Returns whether the message is a row of Debezium's incremental snapshot. Such a row was read
   * from the table, and so has no position in the log.
   */
  static boolean isIncrementalSnapshot(RawMessage raw) {
    JsonNode source = raw.content().json().at(sourcePointer(raw));
    return source.has("connector")
        && "incremental".equals(source.path("snapshot").stringValue(null));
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
