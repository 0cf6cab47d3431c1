package dev.lanekeeper.engine.internal.store.retention;

import dev.lanekeeper.common.jdbc.Rows;
import dev.lanekeeper.engine.internal.store.Dialect;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.PreparedBatch;
import org.jdbi.v3.core.statement.Query;
import org.jspecify.annotations.Nullable;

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

  /**
   * PostgreSQL deletes rows by their addresses, which saves an index lookup for each. An address is
   * unique only within a partition, so the condition is repeated; {@code is true} keeps it from
   * selecting an index. Druid's firewall accepts no list of columns after {@code returning}.
   */
  private static final String DELETE_BY_ADDRESS =
      """
      with deleted as (
        delete from inbox
         where ctid = any(array(%s))
           and (consumer_group = :consumer_group and settled_at < :before
                and fate in ('applied', 'stale', 'ignored')) is true
        returning *
      )
      select count(*) as total, max(settled_at) as latest from deleted
      """;

  record Deleted(int total, @Nullable Instant latest) {}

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
    boolean hasAddresses = Dialect.of(handle).hasRowAddresses();
    int removed = 0;
    for (String find : List.of(FIND_MESSAGES, FIND_STALE, FIND_IGNORED)) {
      if (removed < ExpiredRows.BATCH_SIZE) {
        Instant from = positions.getOrDefault(find, Instant.EPOCH);
        Deleted deleted =
            hasAddresses ? deleteByAddress(handle, find, from) : deleteByKey(handle, find, from);
        positions.put(find, Objects.requireNonNullElse(deleted.latest(), from));
        removed += deleted.total();
      }
    }
    return removed;
  }

  private Deleted deleteByAddress(Handle handle, String find, Instant from) {
    String addresses = find.replace("select source, event_id, settled_at", "select ctid");
    String sql = DELETE_BY_ADDRESS.replace("%s", addresses);
    return Rows.of(query(handle, sql, from), Deleted.class).one();
  }

  private Deleted deleteByKey(Handle handle, String find, Instant from) {
    List<Row> rows = Rows.of(query(handle, find, from), Row.class).list();
    return rows.isEmpty()
        ? new Deleted(0, null)
        : new Deleted(delete(handle, rows), rows.get(rows.size() - 1).settledAt());
  }

  private Query query(Handle handle, String sql, Instant from) {
    return ExpiredRows.find(handle, sql, consumerGroup, before, ExpiredRows.BATCH_SIZE)
        .bind("from", Timestamp.from(from));
  }

  private int delete(Handle handle, List<Row> rows) {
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
