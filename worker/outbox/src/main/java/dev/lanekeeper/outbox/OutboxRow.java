package dev.lanekeeper.outbox;

import dev.lanekeeper.api.OutboxMessage;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;

/**
 * A committed outbox row that is not marked as sent. Immutable; callers must not modify the body
 * array.
 *
 * @param number the position among all rows, in insertion order
 * @param sequence the position in the message group, from 1, in commit order
 * @param lastSent the group's last sequence number that the broker has confirmed, or 0
 */
record OutboxRow(
    long number,
    String messageGroup,
    long sequence,
    long lastSent,
    String source,
    String eventId,
    String type,
    Optional<String> subject,
    Optional<Instant> eventTime,
    String contentType,
    Optional<String> tag,
    boolean lastInSequence,
    Optional<String> traceParent,
    byte[] body) {

  /**
   * Creates a temporary row for validating a message before it is inserted. The row has number 1,
   * sequence 1 and no event time.
   */
  static OutboxRow firstOfGroup(OutboxMessage message) {
    return new OutboxRow(
        1,
        message.messageGroup(),
        1,
        0,
        message.source(),
        message.id(),
        message.type(),
        message.subject(),
        Optional.empty(),
        message.contentType(),
        Optional.of(message.tag()),
        message.lastInSequence(),
        message.traceParent(),
        message.body());
  }

  /** Describes the row for error messages and log lines. */
  @Override
  public String toString() {
    return String.format(
        Locale.ROOT, "outbox row of message group '%s' with sequence %d", messageGroup, sequence);
  }
}
