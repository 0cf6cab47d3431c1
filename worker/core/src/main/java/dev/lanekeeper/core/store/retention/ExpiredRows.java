package dev.lanekeeper.core.store.retention;

import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.PreparedBatch;
import org.jdbi.v3.core.statement.Query;

/**
 * Finds and deletes the rows outside the inbox and the groups that had expired at one time. Rows
 * that an operator may still need are kept, regardless of their age. Immutable.
 */
record ExpiredRows(String consumerGroup, Retention retention, Instant now) {

  /** The maximum number of rows in a chunk, which keeps its transaction short. */
  static final int CHUNK_SIZE = 2000;

  /** MariaDB turns a list of 1,000 values into a join, which may scan the table. */
  static final int ROWS_PER_STATEMENT = 500;

  /**
   * Selects expired records of external calls. Keeps the records of calls made for held or deferred
   * messages and dead letters, so that the calls are not repeated.
   */
  static final String FIND_EFFECTS =
      """
      select source, event_id, name, changed_at as since
        from effect known force index (effect_by_age)
       where consumer_group = :consumer_group
         and state = 'done'
         and changed_at < :before
         and not exists (select 1
                           from held_message held
                          where held.consumer_group = known.consumer_group
                            and held.source = known.source
                            and held.event_id = known.event_id)
         and not exists (select 1
                           from deferred_message waiting force index (deferred_message_by_key)
                          where waiting.consumer_group = known.consumer_group
                            and waiting.source = known.source
                            and waiting.event_id = known.event_id)
       order by changed_at
       fetch first :batch rows only
      """;

  private static final String DELETE_EFFECT =
      """
      delete from effect
       where consumer_group = :consumer_group
         and source = :source
         and event_id = :event_id
         and name = :name
         and state = 'done'
      """;

  /**
   * Selects expired rows of {@code group_history}, the log of unusual events in each group. Keeps
   * those of a group with a held message or a dead letter, because they explain what happened to
   * that message.
   */
  private static final String FIND_HISTORY =
      """
      select number, last_at as since
        from group_history known force index (group_history_by_age)
       where consumer_group = :consumer_group
         and first_at < :before
         and last_at < :before
         and not exists (select 1
                           from held_message held
                          where held.consumer_group = known.consumer_group
                            and held.topic = known.topic
                            and held.message_group = known.message_group)
       order by first_at
       fetch first :batch rows only
      """;

  private static final String DELETE_HISTORY = "delete from group_history where number = :number";

  /** Selects automatic redrives. What operators have done is kept. */
  private static final String FIND_ACTIONS =
      """
      select number, done_at as since
        from operator_action force index (operator_action_by_author)
       where author = 'worker' and consumer_group = :consumer_group and done_at < :before
         and action = 'redrive'
       order by done_at
       fetch first :batch rows only
      """;

  private static final String DELETE_ACTION = "delete from operator_action where number = :number";

  private static final String FIND_DISCARDED =
      """
      select held.topic, held.message_group, held.position, held.source, held.event_id,
             action.done_at as since
        from held_message held
        join operator_action action
          on action.number = held.discarded_by
       where held.consumer_group = :consumer_group
         and held.status = 'discarded'
         and action.done_at < :before
       fetch first :batch rows only
      """;

  private static final String DELETE_DISCARDED =
      """
      delete from held_message
       where consumer_group = :consumer_group
         and topic = :topic
         and message_group = :message_group
         and position = :position
         and status = 'discarded'
      """;

  /** Selects a dead letter's inbox row, which only records that the message was not applied. */
  private static final String OF_DEAD_LETTER =
      """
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

  enum Kind {
    HISTORY,
    EFFECTS,
    DISCARDED,
    AUTOMATIC_REDRIVES
  }

  /** Returns the keys of expired rows. */
  List<Map<String, Object>> find(Handle handle, Kind kind, int limit) {
    return query(handle, kind, limit).mapToMap().list();
  }

  /** Returns how long ago the oldest row has expired, or zero. */
  Duration lag(Handle handle, Kind kind) {
    return query(handle, kind, 1)
        .map((row, _) -> Duration.between(row.getTimestamp("since").toInstant(), cutoff(kind)))
        .findOne()
        .orElse(Duration.ZERO);
  }

  /** Deletes rows that {@link #find} has returned, and returns their number. */
  int delete(Handle handle, Kind kind, List<Map<String, Object>> keys) {
    return switch (kind) {
      case HISTORY -> delete(handle, DELETE_HISTORY, keys);
      case EFFECTS -> delete(handle, DELETE_EFFECT, keys);
      case AUTOMATIC_REDRIVES -> delete(handle, DELETE_ACTION, keys);
      case DISCARDED -> {
        int letters = delete(handle, DELETE_DISCARDED, keys);
        keys.forEach(key -> new InboxExpiry(handle, consumerGroup).replace(OF_DEAD_LETTER, key));
        yield letters;
      }
    };
  }

  private int delete(Handle handle, String sql, List<Map<String, Object>> keys) {
    PreparedBatch batch = handle.prepareBatch(sql);
    keys.forEach(key -> batch.bindMap(key).bind("consumer_group", consumerGroup).add());
    return Arrays.stream(batch.execute()).sum();
  }

  private Query query(Handle handle, Kind kind, int limit) {
    String sql =
        switch (kind) {
          case HISTORY -> FIND_HISTORY;
          case EFFECTS -> FIND_EFFECTS;
          case DISCARDED -> FIND_DISCARDED;
          case AUTOMATIC_REDRIVES -> FIND_ACTIONS;
        };
    return find(handle, sql, consumerGroup, cutoff(kind), limit);
  }

  private Instant cutoff(Kind kind) {
    return now.minus(kind == Kind.AUTOMATIC_REDRIVES ? retention.groups() : retention.inbox());
  }

  static Query find(Handle handle, String sql, String consumerGroup, Instant before, int limit) {
    return handle
        .createQuery(sql)
        .bind("consumer_group", consumerGroup)
        .bind("before", Timestamp.from(before))
        .bind("batch", limit);
  }
}
