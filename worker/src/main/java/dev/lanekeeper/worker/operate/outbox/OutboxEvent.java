package dev.lanekeeper.worker.operate.outbox;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.api.Fingerprint;
import dev.lanekeeper.api.MessageAttributes;
import dev.lanekeeper.api.internal.EventIds;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The parts by which a row of the outbox and a message of the topic are compared. Immutable. */
public record OutboxEvent(String messageGroup, long sequence, DedupKey key, Fingerprint bodyHash) {

  /** Returns the event of a message, or empty if no relay can have sent the message. */
  public static Optional<OutboxEvent> of(StoredMessage message) {
    Map<String, String> properties = message.properties();
    String group = properties.get(MessageAttributes.PARTITION_KEY);
    String source = properties.get(MessageAttributes.SOURCE);
    String id = properties.get(MessageAttributes.ID);
    String sequence = properties.getOrDefault(MessageAttributes.SEQUENCE, "");
    return group == null || source == null || id == null || !sequence.matches("[0-9]{1,18}")
        ? Optional.empty()
        : Optional.of(
            new OutboxEvent(
                group, Long.parseLong(sequence), new DedupKey(source, id), message.bodyHash()));
  }

  /**
   * Returns the key that replaces this event's key if consumers already know it. It is derived, so
   * that a later run recognizes the replaced message in the topic.
   */
  public DedupKey replacementKey() {
    return new DedupKey(key.source(), EventIds.of(List.of("resync", key.id(), bodyHash.hex())));
  }
}
