package dev.lanekeeper.core.store.retention;

import dev.lanekeeper.common.jdbc.Rows;
import dev.lanekeeper.core.store.sql.Dialect;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.Query;

/**
 * One pass over the inbox rows of applied, stale and ignored messages that have expired. Each chunk
 * continues where the last one ended, because an index keeps the entries of deleted rows until the
 * database cleans it up. Not thread-safe.
 */
final class ExpiredMessages {

  /**
   * Selects expired inbox rows. Keeps a row whose dedup key or sequence number is shared by a held
   * message or a dead letter, because the row shows the content with which that message conflicts.
   *
   * <p>A deferred message keeps the row with its dedup key too. Its sequence number is not stored,
   * so it also keeps the numbered rows of its group that had not expired when it was received. To
   * read only the group's first deferred message, MySQL and H2 need all columns of the primary key
   * in the order, and MariaDB needs the hint.
   */
  static final String FIND_MESSAGES =
      """
      select <address> as address, settled_at
        from inbox known force index (inbox_old)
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
         and not exists (select 1
                           from deferred_message waiting force index (deferred_message_by_key)
                          where waiting.consumer_group = known.consumer_group
                            and waiting.source = known.source
                            and waiting.event_id = known.event_id)
         and (sequence is null
              or ((select waiting.received_at
                     from deferred_message waiting force index (primary)
                    where waiting.consumer_group = known.consumer_group
                      and waiting.topic = known.topic
                      and waiting.message_group = known.message_group
                    order by waiting.consumer_group, waiting.topic, waiting.message_group,
                             waiting.position
                    fetch first 1 row only)
                  <= settled_at + cast(:retention as double precision) * interval '1' second) is not true)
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

  private static final List<String> QUERIES = List.of(FIND_MESSAGES, FIND_STALE, FIND_IGNORED);

  record Row(String address, Instant settledAt) {}

  private final String consumerGroup;
  private final Duration retention;

  private final Map<String, Instant> positions = new HashMap<>();
  private Instant progress = Instant.EPOCH;
  private Instant before;
  private long total;

  ExpiredMessages(String consumerGroup, Duration retention, Instant now) {
    this.retention = retention;
    this.consumerGroup = consumerGroup;
    this.before = now.minus(retention);
  }

  /** Returns the addresses of the next rows, up to the limit for each fate. */
  List<String> next(Handle handle, int limit) {
    List<String> addresses = new ArrayList<>();
    progress = before;
    for (String query : QUERIES) {
      List<Row> rows = find(handle, query, limit);
      rows.forEach(row -> addresses.add(row.address()));
      if (!rows.isEmpty()) {
        Instant last = rows.getLast().settledAt();
        positions.put(query, last);
        if (rows.size() == limit && last.isBefore(progress)) {
          progress = last;
        }
      }
    }
    total += addresses.size();
    return addresses;
  }

  /** Includes the rows that have expired since the pass began. */
  void extendTo(Instant now) {
    before = now.minus(retention);
  }

  /** Returns the time up to which {@link #next} has returned all rows. */
  Instant progress() {
    return progress;
  }

  /** Returns the time of the oldest expired row, or the cutoff if there is none. */
  Instant oldest(Handle handle) {
    return QUERIES.stream()
        .flatMap(query -> find(handle, query, 1).stream())
        .map(Row::settledAt)
        .min(Comparator.naturalOrder())
        .orElse(before);
  }

  /** Returns how many rows the pass has found so far. */
  long total() {
    return total;
  }

  private List<Row> find(Handle handle, String sql, int limit) {
    Query query =
        ExpiredRows.find(handle, sql, consumerGroup, before, limit)
            .define("address", Dialect.of(handle).inboxAddress())
            .bind("retention", retention.toSeconds())
            .bind("from", Timestamp.from(positions.getOrDefault(sql, Instant.EPOCH)));
    return Rows.of(query, Row.class).list();
  }

  /**
   * Replaces rows with their digests, in any thread. On MariaDB, a statement for each would take
   * six times as long.
   */
  int delete(Handle handle, List<String> addresses) {
    InboxExpiry expiry = new InboxExpiry(handle, consumerGroup);
    int removed = 0;
    for (List<String> part : Chunks.split(addresses, ExpiredRows.ROWS_PER_STATEMENT)) {
      removed += expiry.replaceAt(part, STILL_EXPIRED, Map.of("before", Timestamp.from(before)));
    }
    return removed;
  }
}
