package dev.lanekeeper.worker.store;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.held.HeldStatus;
import dev.lanekeeper.core.store.inbox.Fate;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import org.jdbi.v3.core.mapper.Nested;
import org.jdbi.v3.core.mapper.reflect.ColumnName;

/**
 * A stored message that a search has found, without its content. Immutable.
 *
 * @param position the position among the group's held or deferred messages, or the number of an
 *     inbox row in the order of the commits
 * @param state the label of a {@link Fate} or {@link HeldStatus}, {@code deferred}, or {@code
 *     replaced} for the original of a message whose payload an operator has corrected
 * @param type the event type; empty if it is unknown
 * @param keys the RocketMQ keys; empty if they are not stored
 * @param storedAt when the message was recorded in the inbox, held or deferred
 */
public record FoundMessage(
    @ColumnName("stored_in") Table table,
    @Nested GroupKey group,
    long position,
    @Nested DedupKey dedupKey,
    String state,
    @ColumnName("known_type") String type,
    OptionalLong sequence,
    @ColumnName("known_keys") String keys,
    String messageId,
    int attempts,
    Instant receivedAt,
    Instant storedAt) {

  /** The tables that a message can pass through. */
  public enum Table {
    DEFERRED,
    HELD,
    INBOX
  }

  /**
   * The body, result and error of a stored message. Callers must not modify the body's bytes.
   *
   * @param payload the message body; empty if only its hash is stored
   * @param result the value that the handler returned
   */
  public record Content(
      @ColumnName("body") Optional<byte[]> payload,
      Optional<String> result,
      @ColumnName("last_error") Optional<String> error) {}
}
