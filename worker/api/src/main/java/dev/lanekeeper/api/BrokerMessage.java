package dev.lanekeeper.api;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A message as the broker delivered it, also if it was deferred or held since. Immutable; do not
 * change the bytes of the body. Later versions may add components to this record.
 *
 * @param tag the RocketMQ tag
 * @param keys the RocketMQ keys, joined by spaces
 * @param properties the user properties
 * @param body the whole body, which includes the envelope of a structured CloudEvent
 * @param bornAt when the producer built the message
 * @param queue the name of the queue, {@code BROKER/NUMBER}, if it is known
 * @param queueOffset the position in the queue, from 0, if it is known
 */
public record BrokerMessage(
    Optional<String> tag,
    String keys,
    Map<String, String> properties,
    byte[] body,
    Instant bornAt,
    Optional<String> queue,
    OptionalLong queueOffset) {

  public BrokerMessage {
    properties = Map.copyOf(properties);
  }
}
