package dev.lanekeeper.engine.internal.store.blocked;

import dev.lanekeeper.common.jdbc.Rows;
import dev.lanekeeper.engine.internal.store.Columns;
import dev.lanekeeper.engine.internal.store.Dialect;
import dev.lanekeeper.engine.internal.store.GroupKey;
import dev.lanekeeper.engine.internal.store.MessageGroups;
import dev.lanekeeper.engine.internal.store.MessageQueries;
import dev.lanekeeper.engine.internal.store.PendingWork;
import java.sql.Timestamp;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.Query;

/**
 * Finds the parked groups that are due for an automatic redrive, by the database's clock. Redrives
 * are counted in the row of the held message that blocks the group, so the count restarts when a
 * group advances. A group qualifies only if the cause of its parking may be temporary. Stateless
 * and thread-safe.
 */
public final class RedriveSchedule {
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
  private static final String ELIGIBLE =
      PARKED_HEADS
          + """
         and (known.reason in ('attempts', 'unfinished redrive')
              or (known.reason = 'unknown effect' and
      """
          + MessageQueries.MAY_CALL_AGAIN
          + "))\n";
  private static final String NOT_REQUESTED =
      """
         and not exists (select 1
                           from request_item item
                           join operator_request request on request.id = item.request_id
                          where request.consumer_group = known.consumer_group
                            and item.topic = known.topic and item.message_group = known.name
                            and item.status is null and
      """
          + PendingWork.IS_OPEN_REQUEST
          + ")\n";
  private static final String DUE =
      "select known.consumer_group, known.topic, known.name\n"
          + ELIGIBLE
          + """
         and coalesce(held.redrives, 0) = :redrives and known.changed_at < :before
         and (held.redriven_at is null or held.redriven_at < :before)
      """
          + NOT_REQUESTED;

  /**
   * Limits the redrives of a message whose type was unknown. One usually suffices, but a worker
   * that does not know the type can take over the request of one that stops.
   */
  private static final int MAX_TYPE_REDRIVES = 5;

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
      "select known.consumer_group, known.topic, known.name\n"
          + REJECTED
          + " and held.type = :type";
  private static final String OLDEST_REJECTED =
      REJECTED_OF_TYPE
          + " order by coalesce(held.redriven_at, known.changed_at) fetch first 1000 rows only";
  private static final String IS_REJECTED =
      REJECTED_OF_TYPE + " and known.topic = :topic and known.name = :message_group";

  /**
   * Selects the due groups, least recently tried first. Groups that stay due because their handler
   * cannot reach a service therefore cannot starve the others.
   */
  private static final String OLDEST_DUE =
      DUE + " order by coalesce(held.redriven_at, known.changed_at) fetch first 100 rows only";

  private static final String IS_DUE =
      DUE + " and known.topic = :topic and known.name = :message_group";
  private static final String EXHAUSTED =
      "select count(*)\n" + ELIGIBLE + " and held.redrives >= :redrives";
  private static final String UPDATE_HEAD =
      """
      update held_message
         set redrives = coalesce(redrives, 0) + :failures, redriven_at = current_timestamp
       where consumer_group = :consumer_group and topic = :topic
         and message_group = :message_group and position = :position
      """;

  private final MessageGroups groups = new MessageGroups();
  private final GroupHeads heads = new GroupHeads();

  /**
   * Returns up to 100 groups that have had the given number of redrives, and have been neither
   * changed nor redriven for {@code delay}.
   */
  public List<GroupKey> due(Handle handle, String consumerGroup, int redrives, Duration delay) {
    return Rows.of(query(handle, OLDEST_DUE, consumerGroup, redrives, delay), GroupKey.class)
        .list();
  }

  /**
   * Locks a group and restarts the wait for its next redrive. Returns empty if the group is no
   * longer due.
   */
  public Optional<BlockedGroup> claim(Handle handle, GroupKey key, int redrives, Duration delay) {
    groups.lock(handle, key);
    return restartWait(handle, key, query(handle, IS_DUE, key.consumerGroup(), redrives, delay));
  }

  /** Returns the types of the messages that block a group after the given rejection. */
  public List<String> rejectedTypes(Handle handle, String consumerGroup, String rejection) {
    return rejectedQuery(handle, REJECTED_TYPES, consumerGroup, rejection)
        .mapTo(String.class)
        .list();
  }

  /** Returns up to 1,000 groups that a message of this type blocks after the given rejection. */
  public List<GroupKey> rejected(
      Handle handle, String consumerGroup, String rejection, String type) {
    Query query = rejectedQuery(handle, OLDEST_REJECTED, consumerGroup, rejection);
    return Rows.of(query.bind("type", type), GroupKey.class).list();
  }

  /** Locks a group, and returns it if it is still among those that {@link #rejected} finds. */
  public Optional<BlockedGroup> claimRejected(
      Handle handle, GroupKey key, String rejection, String type) {
    groups.lock(handle, key);
    Query query = rejectedQuery(handle, IS_REJECTED, key.consumerGroup(), rejection);
    return restartWait(handle, key, query.bind("type", type));
  }

  private Optional<BlockedGroup> restartWait(Handle handle, GroupKey key, Query isDue) {
    Optional<String> due = Columns.bindGroup(isDue, key).mapTo(String.class).findOne();
    return due.isPresent() ? updateHead(handle, key, 0) : Optional.empty();
  }

  private static Query rejectedQuery(
      Handle handle, String sql, String consumerGroup, String rejection) {
    return handle
        .createQuery(sql)
        .bind("consumer_group", consumerGroup)
        .bind("rejection", rejection)
        .bind("redrives", MAX_TYPE_REDRIVES);
  }

  /** Locks a group and increments its number of failed redrives. */
  public void countFailure(Handle handle, GroupKey key) {
    groups.lock(handle, key);
    updateHead(handle, key, 1);
  }

  /** Returns the number of groups that are still parked after this number of redrives. */
  public long exhausted(Handle handle, String consumerGroup, int redrives) {
    return handle
        .createQuery(EXHAUSTED)
        .bind("consumer_group", consumerGroup)
        .bind("redrives", redrives)
        .mapTo(Long.class)
        .one();
  }

  private Optional<BlockedGroup> updateHead(Handle handle, GroupKey key, int failures) {
    Optional<BlockedGroup> group = heads.blocked(handle, key);
    group
        .flatMap(BlockedGroup::head)
        .ifPresent(
            head ->
                Columns.bindGroup(handle.createUpdate(UPDATE_HEAD), key)
                    .bind("position", head.position())
                    .bind("failures", failures)
                    .execute());
    return group;
  }

  private static Query query(
      Handle handle, String sql, String consumerGroup, int redrives, Duration delay) {
    return handle
        .createQuery(sql)
        .bind("consumer_group", consumerGroup)
        .bind("redrives", redrives)
        .bind("before", Timestamp.from(Dialect.of(handle).now(handle).minus(delay)));
  }
}
