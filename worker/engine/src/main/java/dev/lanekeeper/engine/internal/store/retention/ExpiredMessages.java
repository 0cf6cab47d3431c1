package dev.lanekeeper.engine.internal.store.retention;

import dev.lanekeeper.common.jdbc.Rows;
import dev.lanekeeper.engine.internal.store.Dialect;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jdbi.v3.core.Handle;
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
      select <address> as address, settled_at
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

  /**
   * Repeats the condition, because a PostgreSQL address is unique only within a partition. {@code
   * is true} keeps the condition from selecting an index.
   */
  private static final String STILL_EXPIRED =
      """
       and (consumer_group = :consumer_group and settled_at < :before
            and fate in ('applied', 'stale', 'ignored')) is true
      """;

  /** MariaDB turns a list of 1,000 values into a join, which may scan the table. */
  private static final int ROWS_PER_STATEMENT = 500;

  record Row(String address, Instant settledAt) {}

  private final String consumerGroup;
  private final Instant before;
  private final Map<String, Instant> positions = new HashMap<>();
  private long total;

  ExpiredMessages(String consumerGroup, Instant before) {
    this.consumerGroup = consumerGroup;
    this.before = before;
  }

  /** Deletes the next batch, and returns its number of rows. */
  int purge(Handle handle) {
    Dialect dialect = Dialect.of(handle);
    int removed = 0;
    for (String find : List.of(FIND_MESSAGES, FIND_STALE, FIND_IGNORED)) {
      if (removed < ExpiredRows.BATCH_SIZE) {
        removed += delete(handle, dialect, next(handle, dialect, find));
      }
    }
    total += removed;
    return removed;
  }

  /** Returns how many rows the pass has deleted so far. */
  long total() {
    return total;
  }

  private List<String> next(Handle handle, Dialect dialect, String find) {
    Query query =
        ExpiredRows.find(handle, find, consumerGroup, before, ExpiredRows.BATCH_SIZE)
            .define("address", dialect.inboxAddress())
            .bind("from", Timestamp.from(positions.getOrDefault(find, Instant.EPOCH)));
    List<Row> rows = Rows.of(query, Row.class).list();
    if (!rows.isEmpty()) {
      positions.put(find, rows.get(rows.size() - 1).settledAt());
    }
    return rows.stream().map(Row::address).toList();
  }

  /** On MariaDB, a statement for each row would take six times as long. */
  private int delete(Handle handle, Dialect dialect, List<String> addresses) {
    int removed = 0;
    for (int first = 0; first < addresses.size(); first += ROWS_PER_STATEMENT) {
      int end = Math.min(addresses.size(), first + ROWS_PER_STATEMENT);
      removed +=
          handle
              .createUpdate(dialect.deleteInboxRows() + STILL_EXPIRED)
              .bindList("addresses", addresses.subList(first, end))
              .bind("consumer_group", consumerGroup)
              .bind("before", Timestamp.from(before))
              .execute();
    }
    return removed;
  }
}
