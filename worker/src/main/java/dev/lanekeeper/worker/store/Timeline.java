package dev.lanekeeper.worker.store;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.common.jdbc.Rows;
import dev.lanekeeper.core.store.Columns;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.group.GroupEvent;
import dev.lanekeeper.core.store.group.GroupHistory;
import dev.lanekeeper.core.store.inbox.Fate;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.mapper.Nested;
import org.jdbi.v3.core.statement.Query;

/**
 * Reads the history of message groups from several tables, as events such as a received message or
 * an operator's action. Takes no locks. Stateless and thread-safe.
 */
public final class Timeline {

  /**
   * Selects the last events of one group, except fates. A message gets one {@code received} event,
   * even if it is in several tables, or if its original payload was kept after a correction.
   *
   * <p>{@code stage} orders events of the same time, so that a cause precedes its result.
   *
   * <p>The inbox is read with scalar subqueries. PostgreSQL can turn {@code not exists} into a join
   * that reads all rows of the consumer group for each message.
   */
  private static final String OTHER_EVENTS =
      """
      select *
        from (select received_at as first_at, received_at as last_at, 'received' as event,
                     '' as why, source, event_id, sequence, 0 as attempts, 1 as times,
                     '' as author, '' as detail, false as is_fate, queue_name, queue_offset,
                     0 as stage, coalesce(settlement, 0) as place
                from inbox
               where consumer_group = :consumer_group
                 and topic = :topic
                 and message_group = :message_group
                 and source <> 'lanekeeper:skipped-gap'
              union all
              select received_at, received_at, 'received', '', source, event_id, sequence, 0, 1,
                     '', '', false, queue_name, queue_offset, 1, position
                from held_message held
               where consumer_group = :consumer_group
                 and topic = :topic
                 and message_group = :message_group
                 and (select count(*) from inbox known force index (inbox_by_event)
                       where known.consumer_group = held.consumer_group
                         and known.source = held.source
                         and known.event_id = held.event_id
                         and known.message_id = held.message_id) = 0
                 and (why <> 'replaced'
                      or not exists (select 1
                                       from held_message corrected
                                      where corrected.consumer_group = held.consumer_group
                                        and corrected.topic = held.topic
                                        and corrected.message_group = held.message_group
                                        and corrected.message_id = held.message_id
                                        and corrected.position < held.position))
              union all
              select received_at, received_at, 'received', '', source, event_id, null, 0, 1,
                     '', '', false, queue_name, queue_offset, 2, position
                from deferred_message waiting
               where consumer_group = :consumer_group
                 and topic = :topic
                 and message_group = :message_group
                 and (select count(*) from inbox known force index (inbox_by_event)
                       where known.consumer_group = waiting.consumer_group
                         and known.source = waiting.source
                         and known.event_id = waiting.event_id
                         and known.message_id = waiting.message_id) = 0
              union all
              select done_at, done_at, action, '', null, null, null, 0, 1,
                     author, reason, false, null, null, 3, number
                from operator_action
               where consumer_group = :consumer_group
                 and topic = :topic
                 and message_group = :message_group
              union all
              select first_at, last_at, event, why, source, event_id, sequence, attempts, times,
                     '', error, false, null, null,
                     case when event = 'duplicate' then 6 else 4 end, number
                from group_history
               where consumer_group = :consumer_group
                 and topic = :topic
                 and message_group = :message_group
             ) happened
       where last_at >= :since and first_at < :until
       order by first_at desc, stage desc, place desc, sequence desc
       fetch first :max_rows rows only
      """;

  private static final String FATES =
      """
      select settled_at as first_at, settled_at as last_at, fate as event, '' as why, source, event_id,
             sequence, attempts, 1 as times, '' as author, '' as detail, true as is_fate, queue_name,
             queue_offset, 5 as stage
        from inbox known
       where consumer_group = :consumer_group
         and topic = :topic
         and message_group = :message_group
         and source <> 'lanekeeper:skipped-gap'
         and settled_at >= :since and settled_at < :until
         and (fate = 'applied' or LACKS_FATE)
       order by coalesce(settlement, 0) desc, settled_at desc, sequence desc
       fetch first :max_rows rows only
      """
          .replace("LACKS_FATE", GroupHistory.LACKS_FATE);

  private static final Comparator<Row> BY_TIME =
      Comparator.comparing((Row row) -> row.entry.firstAt()).thenComparingInt(Row::stage);

  private static final int FETCH_SIZE = 1000;

  private static final String REPEATS =
      """
      select consumer_group, topic, message_group as name,
             sum(case when event = 'duplicate' then times else 0 end) as duplicates,
             sum(case when event = 'conflict' then times else 0 end) as conflicts,
             sum(case when event = 'failed' then times else 0 end) as retries,
             max(last_at) as last_at
        from group_history
       where consumer_group = :consumer_group
         and event in ('duplicate', 'conflict', 'failed')
         and last_at >= current_timestamp - cast(:seconds as double precision) * interval '1' second
       group by consumer_group, topic, message_group
       order by sum(times) desc, topic, message_group
       fetch first :max_rows rows only
      """;

  /**
   * An event, or a series of equal events. Immutable.
   *
   * @param event a {@link GroupEvent}, a {@link Fate}, an operator's action, or {@code received}
   * @param why the cause of the event, such as the label of a {@code Reason}; may be empty
   * @param attempts how often the handler had been started
   * @param author the operator's name; may be empty
   * @param detail the error or the operator's reason; may be empty
   * @param isFate whether the event is the fate in a message's inbox row
   */
  public record Entry(
      Instant firstAt,
      Instant lastAt,
      String event,
      String why,
      OptionalLong sequence,
      Optional<String> source,
      Optional<String> eventId,
      int attempts,
      int times,
      String author,
      String detail,
      boolean isFate) {
    private static final String RECEIVED = "received";

    /** Returns the dedup key of the last message in the series. */
    public Optional<DedupKey> id() {
      return source.flatMap(known -> eventId.map(id -> new DedupKey(known, id)));
    }

    public boolean isArrival() {
      return event.equals(RECEIVED);
    }

    /** Returns a {@code received} event for the same message and time. */
    public Entry asArrival() {
      return new Entry(
          firstAt, firstAt, RECEIVED, "", sequence, source, eventId, 0, 1, "", "", false);
    }
  }

  /** The numbers of duplicates, conflicts and retries of a group. Immutable. */
  public record Repeats(
      @Nested GroupKey key, long duplicates, long conflicts, long retries, Instant lastAt) {}

  private record Row(
      @Nested Entry entry, Optional<String> queueName, OptionalLong queueOffset, int stage) {
    boolean arrivesWith(Row other) {
      return entry.isArrival()
          && other.entry.isArrival()
          && queueOffset.isPresent()
          && other.queueOffset.isPresent()
          && queueName.equals(other.queueName);
    }
  }

  /**
   * Returns the last events of a group in a period, oldest first. Times of receipt are approximate,
   * so adjacent arrivals from one queue are in the order of that queue.
   */
  public List<Entry> last(Handle transaction, GroupKey key, Period period, long limit) {
    // Fates are read first, so that each has its causes even if the group advances meanwhile.
    List<Row> fates = read(transaction, FATES, key, period, limit);
    List<Row> all = merged(fates, read(transaction, OTHER_EVENTS, key, period, limit));
    List<Row> rows =
        new ArrayList<>(all.subList((int) Math.max(all.size() - limit, 0), all.size()));
    int first = 0;
    for (int next = 1; next <= rows.size(); next++) {
      if (next == rows.size() || !rows.get(next).arrivesWith(rows.get(first))) {
        rows.subList(first, next).sort(Comparator.comparingLong(row -> row.queueOffset.orElse(0)));
        first = next;
      }
    }
    return rows.stream().map(Row::entry).toList();
  }

  private static List<Row> read(
      Handle handle, String sql, GroupKey key, Period period, long limit) {
    Query query =
        Columns.bindGroup(handle.createQuery(sql), key)
            .setFetchSize(FETCH_SIZE)
            .bind("since", Timestamp.from(period.since()))
            .bind("until", Timestamp.from(period.until()))
            .bind("max_rows", limit);
    return Rows.of(query, Row.class).list().reversed();
  }

  /**
   * Merges two lists by time, and keeps the order of each. Fates follow the order of the commits,
   * in which their times can fall after a wait for a lock.
   */
  private static List<Row> merged(List<Row> fates, List<Row> others) {
    List<Row> all = new ArrayList<>();
    Deque<Row> rest = new ArrayDeque<>(others);
    for (Row fate : fates) {
      while (!rest.isEmpty() && BY_TIME.compare(rest.getFirst(), fate) < 0) {
        all.add(rest.removeFirst());
      }
      all.add(fate);
    }
    all.addAll(rest);
    return all;
  }

  /**
   * Returns the groups with the most duplicates, conflicts and retries in a recent period, by the
   * database's clock.
   */
  public List<Repeats> repeats(Jdbi jdbi, String consumerGroup, Duration since, int limit) {
    Map<String, ?> parameters = Map.of("seconds", since.toSeconds(), "max_rows", limit);
    return Rows.list(jdbi, consumerGroup, Repeats.class, REPEATS, parameters);
  }
}
