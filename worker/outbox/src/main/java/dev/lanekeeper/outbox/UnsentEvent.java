package dev.lanekeeper.outbox;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.common.jdbc.IndexScans;
import dev.lanekeeper.common.jdbc.Rows;
import dev.lanekeeper.common.output.DurationText;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.Query;

/**
 * An event that waits in the outbox, as operators see it. Immutable.
 *
 * @param age the time since it was written, by the database's clock
 * @param problem why events of its topic wait, if that is known
 */
public record UnsentEvent(
    String topic,
    String messageGroup,
    long sequence,
    DedupKey dedupKey,
    String type,
    Instant writtenAt,
    Duration age,
    Optional<String> problem) {
  private static final String LAST_SENT =
      """
      select last_sequence
        from outbox_sent
       where topic = :topic
         and message_group = :message_group
      """;

  /** Reads neither the group's sent rows nor, because of {@code is true}, the topic's backlog. */
  private static final String OF_GROUP =
      """
      select sequence, source, event_id, type, written_at
        from outbox force index (primary)
       where topic = :topic
         and message_group = :message_group
         and sequence > :last_sent
         and (sent_at is null) is true
       order by sequence
       fetch first :max_rows rows only
      """;

  private record Row(
      long sequence, String source, String eventId, String type, Instant writtenAt) {}

  /**
   * Returns the unsent events of a message group, by topic and sequence. Changes the planner's
   * settings until the transaction ends.
   *
   * @param limit the maximum number for each topic
   */
  public static List<UnsentEvent> ofGroup(Handle handle, String messageGroup, int limit) {
    List<UnsentEvent> events = new ArrayList<>();
    for (String topic : OutboxBacklog.allTopics(handle)) {
      Optional<OutboxBacklog.Oldest> oldest = OutboxBacklog.oldest(handle, topic);
      if (oldest.isPresent()) {
        Optional<String> problem = RelayState.read(handle, topic, oldest.get()).problem();
        for (Row row : rows(handle, topic, messageGroup, limit)) {
          events.add(
              new UnsentEvent(
                  topic,
                  messageGroup,
                  row.sequence(),
                  new DedupKey(row.source(), row.eventId()),
                  row.type(),
                  row.writtenAt(),
                  oldest.get().timeSince(row.writtenAt()),
                  problem));
        }
      }
    }
    return events;
  }

  private static List<Row> rows(Handle handle, String topic, String messageGroup, int limit) {
    Map<String, String> group = Map.of("topic", topic, "message_group", messageGroup);
    long lastSent =
        handle.createQuery(LAST_SENT).bindMap(group).mapTo(Long.class).findOne().orElse(0L);
    Query query =
        handle
            .createQuery(OF_GROUP)
            .bindMap(group)
            .bind("last_sent", lastSent)
            .bind("max_rows", limit);
    return IndexScans.call(handle, _ -> Rows.of(query, Row.class).list());
  }

  /** Describes the event in one line, without its problem. */
  public String describe() {
    return type
        + " (sequence "
        + sequence
        + ") to topic "
        + topic
        + ", for "
        + DurationText.of(age);
  }
}
