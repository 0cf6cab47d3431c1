package dev.lanekeeper.core.store.retention;

import dev.lanekeeper.common.jdbc.Rows;
import dev.lanekeeper.core.store.Columns;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.sql.Dialect;
import dev.lanekeeper.core.store.sql.StatementSizes;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.mapper.Nested;
import org.jdbi.v3.core.statement.Query;
import org.jdbi.v3.core.statement.SqlStatement;

/**
 * Finds and deletes the message groups that had expired at one time. Immutable.
 *
 * @param upgradedAt the time from which groups count as idle if their last activity is unknown
 */
record ExpiredGroups(String consumerGroup, Retention retention, Instant now, Instant upgradedAt) {
  /** A group that has had only one message has no {@code active_at}, but {@code changed_at}. */
  private static final String IS_IDLE =
      """
      (state = 'open'
       and greatest(changed_at, coalesce(active_at, :upgraded_at))
           < case when last_sequence = 0 and first_sequence is null
                  then cast(:before as timestamp with time zone)
                  else cast(:sequences_before as timestamp with time zone) end)
      """;

  /**
   * Ignores the inbox rows that mark sequence numbers skipped by an operator. They are needed to
   * recognize late arrivals, so they are deleted only with their group. Unlike {@code not exists},
   * these subqueries cannot become joins that read whole tables. Each order has all columns of its
   * index, because MySQL would otherwise sort the rows or scan another index.
   */
  private static final String IS_EMPTY =
      """
         and (select 1 from inbox force index (inbox_by_sequence)
               where consumer_group = known.consumer_group and topic = known.topic
                 and message_group = known.name and source <> 'lanekeeper:skipped-gap'
               order by consumer_group, topic, message_group, sequence
               fetch first 1 row only) is null
         and (select 1 from held_message
               where consumer_group = known.consumer_group and topic = known.topic
                 and message_group = known.name
               order by consumer_group, topic, message_group, position
               fetch first 1 row only) is null
         and (select 1 from deferred_message
               where consumer_group = known.consumer_group and topic = known.topic
                 and message_group = known.name
               order by consumer_group, topic, message_group, position
               fetch first 1 row only) is null
         and (select 1 from group_history force index (group_history_by_group)
               where consumer_group = known.consumer_group and topic = known.topic
                 and message_group = known.name
               order by consumer_group, topic, message_group, number
               fetch first 1 row only) is null
      """;

  static final String FIND_ENDED =
      """
      select consumer_group, topic, name, changed_at as since
        from message_group known force index (message_group_old)
       where consumer_group = :consumer_group and state = 'ended'
         and changed_at >= :from and changed_at < :before
      """
          + IS_EMPTY
          + " order by changed_at fetch first :batch rows only";

  private static final String PAGE =
      """
      select name, IS_IDLE as is_idle
        from message_group force index (primary)
       where consumer_group = :consumer_group and topic = :topic and name > :message_group
       order by name
       fetch first :batch rows only
      """
          .replace("IS_IDLE", IS_IDLE);

  private static final String BY_NAMES =
      " where consumer_group = :consumer_group and topic = :topic and name in (<names>)";

  private static final String LOCK =
      "select name from message_group force index (primary)" + BY_NAMES + " for update skip locked";

  private static final String STILL_EXPIRED =
      """
      select name,
             (select min(sequence) from inbox force index (inbox_by_sequence)
               where consumer_group = known.consumer_group and topic = known.topic
                 and message_group = known.name) is not null as has_skipped_gaps
        from message_group known force index (primary)
      """
          + BY_NAMES
          + " and ((state = 'ended' and changed_at < :before) or "
          + IS_IDLE
          + ")"
          + IS_EMPTY;

  private static final String DELETE_SKIPPED_GAPS =
      """
      delete from inbox
       where consumer_group = :consumer_group and topic = :topic and message_group = :message_group
         and source = 'lanekeeper:skipped-gap'
      """;

  /** A group, and the time of its end. */
  record Ended(@Nested GroupKey key, Instant since) {}

  /** A group, and whether it has been idle for its retention. */
  record Examined(String name, boolean isIdle) {}

  private record Expired(String name, boolean hasSkippedGaps) {}

  /**
   * Returns expired ended groups without other rows, the oldest first.
   *
   * @param inboxStart the time up to which the inbox is purged. Groups that ended later have rows
   */
  List<Ended> ended(Handle handle, Instant from, Instant inboxStart, int limit) {
    Instant before = Collections.min(List.of(now.minus(retention.groups()), inboxStart));
    Query query = ExpiredRows.find(handle, FIND_ENDED, consumerGroup, before, limit);
    return Rows.of(query.bind("from", Timestamp.from(from)), Ended.class).list();
  }

  /** Returns the groups of a topic that follow the given one by name. */
  List<Examined> after(Handle handle, GroupKey previous, int limit) {
    return Rows.of(
            Columns.bindGroup(query(handle, PAGE), previous).bind("batch", limit), Examined.class)
        .list();
  }

  /** Deletes those groups that are still expired, have no other rows and are not locked. */
  int delete(Handle transaction, List<GroupKey> keys) {
    int deleted = 0;
    for (List<GroupKey> ofTopic :
        keys.stream().collect(Collectors.groupingBy(GroupKey::topic)).values()) {
      for (List<GroupKey> part : Chunks.split(ofTopic, ExpiredRows.ROWS_PER_STATEMENT)) {
        deleted +=
            delete(
                transaction, part.getFirst().topic(), part.stream().map(GroupKey::name).toList());
      }
    }
    return deleted;
  }

  private int delete(Handle transaction, String topic, List<String> names) {
    List<String> locked =
        bind(transaction.createQuery(LOCK), topic, names).mapTo(String.class).list();
    List<Expired> expired =
        locked.isEmpty()
            ? List.of()
            : Rows.of(bind(query(transaction, STILL_EXPIRED), topic, locked), Expired.class).list();
    if (expired.isEmpty()) {
      return 0;
    }
    for (Expired group : expired) {
      if (group.hasSkippedGaps()) {
        Columns.bindGroup(
                transaction.createUpdate(DELETE_SKIPPED_GAPS),
                new GroupKey(consumerGroup, topic, group.name()))
            .execute();
      }
    }
    String delete = Dialect.of(transaction).deleteByPrimaryKey("message_group") + BY_NAMES;
    return bind(
            transaction.createUpdate(delete), topic, expired.stream().map(Expired::name).toList())
        .execute();
  }

  private Query query(Handle handle, String sql) {
    return handle
        .createQuery(sql)
        .bind("upgraded_at", Timestamp.from(upgradedAt))
        .bind("before", Timestamp.from(now.minus(retention.groups())))
        .bind(
            "sequences_before",
            Timestamp.from(retention.sequences().map(now::minus).orElse(Instant.EPOCH)));
  }

  private <S extends SqlStatement<S>> S bind(S statement, String topic, List<String> names) {
    return statement
        .bind("consumer_group", consumerGroup)
        .bind("topic", topic)
        .bindList("names", StatementSizes.padded(names));
  }
}
