package dev.lanekeeper.engine.internal.operate;

import dev.lanekeeper.engine.internal.store.Columns;
import dev.lanekeeper.engine.internal.store.GroupKey;
import dev.lanekeeper.engine.internal.store.HeldMessage;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/**
 * The content of a message in the inbox. Immutable.
 *
 * @param text empty if only a hash of the content is stored
 */
public record SettledContent(String fingerprint, Optional<String> text) {
  private static final String CONTENT =
      """
      select fingerprint, body
        from inbox
       where consumer_group = :consumer_group and source = :source and event_id = :event_id
      union all
      select fingerprint, body
        from inbox
       where consumer_group = :consumer_group
         and topic = :topic
         and message_group = :message_group
         and sequence = :sequence
         and not (source = :source and event_id = :event_id)
      """;

  /**
   * Finds the inbox content with which a held message conflicts, by dedup key or sequence number.
   */
  static Optional<SettledContent> contradictedBy(Handle handle, GroupKey key, HeldMessage message) {
    return Columns.bindGroup(handle.createQuery(CONTENT), key)
        .bind("source", message.dedupKey().source())
        .bind("event_id", message.dedupKey().id())
        .bind("sequence", message.sequence())
        .map(
            (row, context) ->
                new SettledContent(
                    row.getString("fingerprint"),
                    Optional.ofNullable(row.getBytes("body"))
                        .map(body -> new String(body, StandardCharsets.UTF_8))))
        .findFirst();
  }
}
