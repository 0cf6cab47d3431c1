package dev.lanekeeper.benchmark.consumer;

import dev.lanekeeper.api.MessageAttributes;
import java.util.Map;
import tools.jackson.databind.json.JsonMapper;

/**
 * An event without a sequence number. Immutable.
 *
 * @param number the position among all events of the topic, which is also the event's ID
 * @param behavior whether the handler succeeds, is slow or fails on this event
 */
public record PlainEvent(String messageGroup, int number, Disturbance behavior) {
  static PlainEvent parse(byte[] body) {
    return JsonMapper.shared().readValue(body, PlainEvent.class);
  }

  public String tag() {
    return "plain";
  }

  public Map<String, String> properties() {
    return Map.of(
        MessageAttributes.SPEC_VERSION,
        "1.0",
        MessageAttributes.ID,
        Integer.toString(number),
        MessageAttributes.SOURCE,
        "/benchmark",
        MessageAttributes.TYPE,
        tag(),
        MessageAttributes.CONTENT_TYPE,
        MessageAttributes.JSON);
  }

  public byte[] body() {
    return JsonMapper.shared().writeValueAsBytes(this);
  }
}
