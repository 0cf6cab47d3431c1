package dev.lanekeeper.engine.internal.store.retention;

import dev.lanekeeper.common.jdbc.Rows;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.PreparedBatch;
import org.jdbi.v3.core.statement.Query;

/**
 * One pass over the inbox rows of applied, stale and ignored messages that have expired. Each batch
 * continues where the last one ended, because an index keeps the entries of deleted rows until the
 * database cleans it up. Not thread-safe.
 */
final class ExpiredMessages {

  /**
   * Selects expired inbox rows. Keeps a row whose dedup key or sequence number is shared by a held
   * message or a dead letter, because the row shows the content with which that message conflicts.
   */
  static final String FIND_MESSAGES =
      """
      select source, event_id, settled_at
        from inbox known
       where consumer_group = :consumer_group
         and fate = 'applied'
         and settled_at >= :from and settled_at < :before
         and not exists (select 1
                           from held_message held
                          where held.consumer_group = known.consumer_group
                            and held.source = known.source
                            and held.event_id = known.event_id)
         and not exists (select 1
                           from held_message held
                          where held.consumer_group = known.consumer_group
                            and held.topic = known.topic
                            and held.message_group = known.message_group
                            and held.sequence = known.sequence)
       order by settled_at
       fetch first :batch rows only
      """;

  /**
   * Selects the expired rows of stale messages. Each fate has its own query, so that an index can
   * return the rows oldest first.
   */
  static final String FIND_STALE = FIND_MESSAGES.replace("'applied'", "'stale'");

  static final String FIND_IGNORED = FIND_MESSAGES.replace("'applied'", "'ignored'");

  private static final String DELETE_MESSAGE =
      """
      delete from inbox
       where consumer_group = :consumer_group
         and source = :source
         and event_id = :event_id
         and fate in ('applied', 'stale', 'ignored')
      """;

  private static final String DELETE_MESSAGES = DELETE_MESSAGE.replace("= :event_id", "in (<ids>)");

  record Row(String source, String eventId, Instant settledAt) {}

  private final String consumerGroup;
  private final Instant before;
  private final Map<String, Instant> positions = new HashMap<>();

  ExpiredMessages(String consumerGroup, Instant before) {
    this.consumerGroup = consumerGroup;
    this.before = before;
  }

  /** Deletes the next batch, and returns its number of rows. */
  int purge(Handle handle) {
    int removed = 0;
    for (String find : List.of(FIND_MESSAGES, FIND_STALE, FIND_IGNORED)) {
      if (removed < ExpiredRows.BATCH_SIZE) {
        removed += delete(handle, next(handle, find));
      }
    }
    return removed;
  }

  private List<Row> next(Handle handle, String find) {
    Query query =
        ExpiredRows.find(handle, find, consumerGroup, before, ExpiredRows.BATCH_SIZE)
            .bind("from", Timestamp.from(positions.getOrDefault(find, Instant.EPOCH)));
    List<Row> rows = Rows.of(query, Row.class).list();
    if (!rows.isEmpty()) {
      positions.put(find, rows.get(rows.size() - 1).settledAt());
    }
    return rows;
  }

  /** One statement is several times cheaper than a JDBC batch, but serves only one source. */
  private int delete(Handle handle, List<Row> rows) {
    if (rows.isEmpty()) {
      return 0;
    }
    if (rows.stream().map(Row::source).distinct().count() == 1) {
      return handle
          .createUpdate(DELETE_MESSAGES)
          .bind("consumer_group", consumerGroup)
          .bind("source", rows.get(0).source())
          .bindList("ids", rows.stream().map(Row::eventId).toList())
          .execute();
    }
    PreparedBatch batch = handle.prepareBatch(DELETE_MESSAGE);
    for (Row row : rows) {
      batch
          .bind("consumer_group", consumerGroup)
          .bind("source", row.source())
          .bind("event_id", row.eventId())
          .add();
    }
    return Arrays.stream(batch.execute()).sum();
  }
}
