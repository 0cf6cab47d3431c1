package dev.lanekeeper.core.store.held;

import dev.lanekeeper.core.store.Columns;
import dev.lanekeeper.core.store.GroupKey;
import java.util.Arrays;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/**
 * Reads the payloads that messages had before operators corrected them. Stateless and thread-safe.
 */
public final class OriginalPayloads {
  private static final String FIRST_REPLACED =
      """
      select body from held_message
       where consumer_group = :consumer_group and topic = :topic and message_group = :message_group
         and why = 'replaced' and message_id = :message_id
       order by position
       fetch first 1 row only
      """;

  /** Returns the payload with which a message arrived, if an operator has since replaced it. */
  public Optional<byte[]> find(Handle handle, GroupKey key, HeldMessage message) {
    return Columns.bindGroup(handle.createQuery(FIRST_REPLACED), key)
        .bind("message_id", message.raw().messageId())
        .mapTo(byte[].class)
        .findOne()
        .filter(original -> !Arrays.equals(original, message.raw().body()));
  }
}
