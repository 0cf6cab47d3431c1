package dev.lanekeeper.core.store.blocked;

import dev.lanekeeper.common.jdbc.Rows;
import dev.lanekeeper.core.store.Columns;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.MessageQueries;
import dev.lanekeeper.core.store.consumer.PendingWork;
import dev.lanekeeper.core.store.group.MessageGroups;
import dev.lanekeeper.core.store.held.HeldMessages;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.mapper.Nested;
import org.jdbi.v3.core.statement.Query;

/**
 * Finds the parked groups that are due for an automatic redrive, by the database's clock. Redrives
 * are counted in the row of the held message that blocks the group, so the count restarts when a
 * group advances. A group qualifies only if the cause of its parking may be temporary. A
 * <em>recovery</em> is the redrive of a group that was parked while every message failed. Stateless
 * and thread-safe.
 */
public final class RedriveSchedule {
  /** The most recoveries of one message. */
  public static final int MAX_RECOVERIES = 5;

  /**
   * Limits the redrives of a message whose type was unknown. One usually suffices, but a worker
   * that does not know the type can take over the request of one that stops.
   */
  private static final int MAX_TYPE_REDRIVES = 5;

  private static final String SELECT =
      """
      select known.consumer_group, known.topic, known.name, known.state, known.reason,
             known.held_count, known.changed_at, held.position, held.event_id, held.sequence,
             held.attempts, held.fingerprint, '' as error, false as is_corrected
      """;

  private static final String PARKED_HEADS =
      """
        from message_group known
        join held_message held
          on held.consumer_group = known.consumer_group and held.topic = known.topic
         and held.message_group = known.name and held.position = (
      """
          + GroupHeads.HEAD_POSITION
          + """
                 )
           where known.consumer_group = :consumer_group and known.state = 'parked'
             and not exists (select 1
                               from held_message other
                              where other.consumer_group = known.consumer_group
                                and other.topic = known.topic and other.message_group = known.name
                                and other.status = 'held' and other.why = 'partly applied')
          """;
  private static final String IS_TEMPORARY =
      "(known.reason in ('attempts', 'unfinished redrive') or (known.reason = 'unknown effect' and\n"
          + MessageQueries.MAY_CALL_AGAIN
          + "))\n";

  private static final String ELIGIBLE = PARKED_HEADS + " and " + IS_TEMPORARY;

  /**
   * An SQL condition on a parked group ({@code known}) and its {@code item} in a {@code request}.
   * It matches if an operator's redrive is open or was stopped, or has ended before it reached the
   * group. Only an operator then redrives the group, for as long as it stays parked. A failure in
   * that redrive renews {@code changed_at}, so an older held message shows the same instead.
   */
  private static final String IS_LEFT_TO_OPERATOR =
      """
       request.kind = 'redrive'
         and (request.created_at >= known.changed_at
              or (item.status = 'failed'
                  and exists (select 1
                                from held_message older
                               where older.consumer_group = known.consumer_group
                                 and older.topic = known.topic and older.message_group = known.name
                                 and older.status = 'held' and older.held_at <= request.created_at)))
         and (request.state in ('new', 'started', 'stopped')
              or (request.state <> 'withdrawn' and coalesce(item.status, 'stopped') = 'stopped'))
      """;

  /** An SQL condition on a {@code request} that still prevents an automatic redrive. */
  public static final String KEEPS_GROUP_PARKED =
      """
       exists (select 1
                 from request_item item
                 join message_group known
                   on known.topic = item.topic and known.name = item.message_group
                where item.request_id = request.id
                  and known.consumer_group = :consumer_group and known.state = 'parked' and
      """
          + IS_LEFT_TO_OPERATOR
          + ")\n";

  private static final String ITEMS_OF_GROUP =
      """
      select 1
        from request_item item
        join operator_request request on request.id = item.request_id
       where request.consumer_group = known.consumer_group
         and item.topic = known.topic and item.message_group = known.name
      """;

  private static final String NOT_REQUESTED =
      " and not exists ("
          + ITEMS_OF_GROUP
          + " and ((item.status is null and "
          + PendingWork.IS_OPEN_REQUEST
          + ") or ("
          + IS_LEFT_TO_OPERATOR
          + ")))\n";

  private static final String HAS_OPERATORS_REQUEST =
      " exists (" + ITEMS_OF_GROUP + " and " + IS_LEFT_TO_OPERATOR + ")\n";

  private static final String ONE_LEFT_TO_OPERATOR =
      """
      select 1
        from message_group known
       where known.consumer_group = :consumer_group and known.topic = :topic
         and known.name = :message_group and
      """
          + HAS_OPERATORS_REQUEST;

  /**
   * Groups that stay due, because their handler cannot reach a service, cannot starve the others.
   */
  private static final String LEAST_RECENTLY_TRIED =
      " order by coalesce(held.redriven_at, known.changed_at) fetch first 1000 rows only";

  private static final String DUE =
      SELECT
          + ELIGIBLE
          + """
             and coalesce(held.redrives, 0) = :redrives
             and greatest(known.changed_at, coalesce(held.redriven_at, known.changed_at))
                   < current_timestamp - cast(:delay as double precision) * interval '1' second
          """
          + NOT_REQUESTED
          + LEAST_RECENTLY_TRIED;

  private static final String MAY_RECOVER =
      "(known.reason = 'rejected' or "
          + IS_TEMPORARY
          + ")\n"
          + """
             and held.recoveries < :redrives
             and not exists (select 1
                               from held_message other
                              where other.consumer_group = known.consumer_group
                                and other.topic = known.topic and other.message_group = known.name
                                and other.status = 'held' and other.why = 'conflict')
          """;

  private static final String RECOVERABLE =
      SELECT
          + PARKED_HEADS
          + " and "
          + MAY_RECOVER
          + """
             and (held.redriven_at is null or held.redriven_at < current_timestamp - interval '5' second)
          """
          + NOT_REQUESTED
          + " order by held.recoveries, held.held_at desc fetch first 1000 rows only";

  private static final String CANDIDATES =
      "select known.consumer_group, known.topic, known.name, case when "
          + MAY_RECOVER
          + " then true else false end as is_recovery\n"
          + PARKED_HEADS
          + " and ("
          + IS_TEMPORARY
          + " or ("
          + MAY_RECOVER
          + ")) and not"
          + HAS_OPERATORS_REQUEST;

  private static final String REJECTED =
      PARKED_HEADS
          + """
             and known.reason = 'rejected' and position(:rejection in held.last_error) > 0
             and coalesce(held.redrives, 0) < :redrives
          """
          + NOT_REQUESTED;

  private static final String REJECTED_TYPES =
      "select distinct held.type\n" + REJECTED + " and held.type is not null";

  private static final String REJECTED_OF_TYPE =
      SELECT + REJECTED + " and held.type = :type" + LEAST_RECENTLY_TRIED;

  private static final String EXHAUSTED =
      "select count(*)\n" + ELIGIBLE + " and held.redrives >= :redrives";

  /** Locks the one rule that every worker records at its start. */
  private static final String LOCK =
      """
      select 1 from consumer_rule
       where consumer_group = :consumer_group and name = 'on-unknown-effect'
         for update skip locked
      """;

  private static final String MARK =
      """
      update held_message held
         set recoveries = coalesce(recoveries, 0)
       where consumer_group = :consumer_group and topic = :topic
         and message_group = :message_group and status = 'held'
         and (why in ('attempts', 'rejected') or (why = 'unknown effect' and
      """
          + MessageQueries.MAY_CALL_AGAIN
          + "))";

  private static final String END_RECOVERY =
      """
      update held_message
         set recoveries = :recoveries
       where consumer_group = :consumer_group and topic = :topic and message_group = :message_group
         and status = 'held' and why in ('rejected', 'unknown effect')
      """;

  private static final String COUNT_REDRIVE =
      """
      update held_message
         set redrives = coalesce(redrives, 0) + :failures, redriven_at = current_timestamp
      """
          + HeldMessages.AT_POSITION;

  private static final String COUNT_RECOVERY =
      """
      update held_message
         set recoveries = coalesce(recoveries, 0) + :failures, redriven_at = current_timestamp
      """
          + HeldMessages.AT_POSITION;

  private static final String WAITS =
      """
      select coalesce(held.redrives, 0) as redrives, current_timestamp as now,
             min(greatest(known.changed_at, coalesce(held.redriven_at, known.changed_at))) as since
      """
          + ELIGIBLE
          + " and coalesce(held.redrives, 0) < :redrives group by coalesce(held.redrives, 0)";

  /**
   * A group that workers may redrive by themselves. Immutable.
   *
   * @param isRecovery whether that needs no {@code --redrive-after}
   */
  public record Candidate(@Nested GroupKey key, boolean isRecovery) {}

  private record Wait(int redrives, Instant now, Instant since) {}

  private final MessageGroups groups = new MessageGroups();
  private final GroupHeads heads = new GroupHeads();

  /**
   * Keeps other workers from selecting groups until the transaction ends. Returns false if one is
   * doing so.
   */
  public boolean tryLock(Handle handle, String consumerGroup) {
    return handle
        .createQuery(LOCK)
        .bind("consumer_group", consumerGroup)
        .mapTo(Integer.class)
        .findOne()
        .isPresent();
  }

  /**
   * Returns up to 1,000 groups that have had the given number of redrives, and have been neither
   * changed nor redriven for {@code delay}.
   */
  public List<BlockedGroup> due(Handle handle, String consumerGroup, int redrives, Duration delay) {
    return list(
        query(handle, DUE, consumerGroup, redrives).bind("delay", delay.toMillis() / 1000.0));
  }

  /**
   * Returns up to 1,000 marked groups with fewer than so many recoveries, the least tried first.
   */
  public List<BlockedGroup> recoverable(Handle handle, String consumerGroup, int maxRecoveries) {
    return list(query(handle, RECOVERABLE, consumerGroup, maxRecoveries));
  }

  /**
   * Streams the groups that workers may redrive now or later. PostgreSQL fetches rows in chunks
   * only inside a transaction.
   */
  public void forEachCandidate(Handle handle, String consumerGroup, Consumer<Candidate> reader) {
    Query query = query(handle, CANDIDATES, consumerGroup, MAX_RECOVERIES);
    Rows.of(query.setFetchSize(GroupHeads.FETCH_SIZE), Candidate.class).forEach(reader);
  }

  /** Returns whether an operator's open or unfinished redrive covers a parked group. */
  public boolean isLeftToOperator(Handle handle, GroupKey key) {
    return Columns.bindGroup(handle.createQuery(ONE_LEFT_TO_OPERATOR), key)
        .mapTo(Integer.class)
        .findOne()
        .isPresent();
  }

  /** Returns the types of the messages that block a group after the given rejection. */
  public List<String> rejectedTypes(Handle handle, String consumerGroup, String rejection) {
    return query(handle, REJECTED_TYPES, consumerGroup, MAX_TYPE_REDRIVES)
        .bind("rejection", rejection)
        .mapTo(String.class)
        .list();
  }

  /** Returns up to 1,000 groups that a message of this type blocks after the given rejection. */
  public List<BlockedGroup> rejected(
      Handle handle, String consumerGroup, String rejection, String type) {
    return list(
        query(handle, REJECTED_OF_TYPE, consumerGroup, MAX_TYPE_REDRIVES)
            .bind("rejection", rejection)
            .bind("type", type));
  }

  /** Returns the number of groups that are still parked after this number of redrives. */
  public long exhausted(Handle handle, String consumerGroup, int redrives) {
    return query(handle, EXHAUSTED, consumerGroup, redrives).mapTo(Long.class).one();
  }

  /** Locks a group, and marks the message that has parked it. */
  public void markForRecovery(Handle handle, GroupKey key) {
    groups.lock(handle, key);
    Columns.bindGroup(handle.createUpdate(MARK), key).execute();
  }

  /**
   * Prevents recoveries of a locked group's message that the handler has deliberately rejected in a
   * redrive, or whose effect an operator must resolve.
   */
  public void endRecovery(Handle handle, GroupKey key) {
    Columns.bindGroup(handle.createUpdate(END_RECOVERY), key)
        .bind("recoveries", MAX_RECOVERIES)
        .execute();
  }

  /**
   * Locks a group that a redrive has left parked, and restarts the wait for its next one.
   *
   * @param counts whether the redrive counts toward the limit
   */
  public void postpone(Handle handle, GroupKey key, boolean isRecovery, boolean counts) {
    groups.lock(handle, key);
    heads
        .blocked(handle, key)
        .flatMap(BlockedGroup::head)
        .ifPresent(head ->
            Columns.bindGroup(handle.createUpdate(isRecovery ? COUNT_RECOVERY : COUNT_REDRIVE), key)
                .bind("position", head.position())
                .bind("failures", counts ? 1 : 0)
                .execute());
  }

  /** Returns how long parked groups have waited at most, by their number of redrives so far. */
  public Map<Integer, Duration> longestWaits(Handle handle, String consumerGroup, int maxRedrives) {
    return Rows.of(query(handle, WAITS, consumerGroup, maxRedrives), Wait.class)
        .collectToMap(Wait::redrives, wait -> Duration.between(wait.since(), wait.now()));
  }

  private static Query query(Handle handle, String sql, String consumerGroup, int redrives) {
    return handle.createQuery(sql).bind("consumer_group", consumerGroup).bind("redrives", redrives);
  }

  private static List<BlockedGroup> list(Query query) {
    return Rows.of(query, BlockedGroup.class).list();
  }
}
