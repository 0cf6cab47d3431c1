package dev.lanekeeper.engine.internal.store.retention;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jdbi.v3.core.Handle;

/** Deletes discarded dead letters after the retention period. Stateless and thread-safe. */
final class ExpiredDeadLetters {
  private static final String FIND =
      """
      select held.topic, held.message_group, held.position, held.source, held.event_id
        from held_message held
        join operator_action action
          on action.number = held.discarded_by
       where held.consumer_group = :consumer_group
         and held.status = 'discarded'
         and action.done_at < :before
       fetch first :batch rows only
      """;

  private static final String DELETE =
      """
      delete from held_message
       where consumer_group = :consumer_group
         and topic = :topic
         and message_group = :message_group
         and position = :position
         and status = 'discarded'
      """;

  /** Deletes a dead letter's inbox row, which only records that the message was not applied. */
  private static final String DELETE_INBOX_ROW =
      """
      delete from inbox
       where consumer_group = :consumer_group
         and source = :source
         and event_id = :event_id
         and fate <> 'applied'
         and not exists (select 1
                           from held_message held
                          where held.consumer_group = inbox.consumer_group
                            and held.source = inbox.source
                            and held.event_id = inbox.event_id)
      """;

  /** Deletes one batch of dead letters discarded before the cutoff, and returns their number. */
  int purge(Handle handle, String consumerGroup, Instant before) {
    List<Map<String, Object>> letters =
        handle
            .createQuery(FIND)
            .bind("consumer_group", consumerGroup)
            .bind("before", Timestamp.from(before))
            .bind("batch", ExpiredRows.BATCH_SIZE)
            .mapToMap()
            .list();
    for (String delete : List.of(DELETE, DELETE_INBOX_ROW)) {
      letters.forEach(
          letter ->
              handle
                  .createUpdate(delete)
                  .bindMap(letter)
                  .bind("consumer_group", consumerGroup)
                  .execute());
    }
    return letters.size();
  }
}
