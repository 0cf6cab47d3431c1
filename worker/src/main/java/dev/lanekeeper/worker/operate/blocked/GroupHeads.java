package dev.lanekeeper.worker.operate.blocked;

import dev.lanekeeper.worker.store.Columns;
import dev.lanekeeper.worker.store.GroupKey;
import dev.lanekeeper.worker.store.GroupState;
import dev.lanekeeper.worker.store.HeldRow;
import java.util.Collection;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import org.jdbi.v3.core.Handle;

/**
 * Finds the groups that do not move, and the head of each: the held message that is the cause.
 * Takes no locks. Stateless and thread-safe.
 */
public final class GroupHeads {

  /**
   * The cause of its group's state, or failing that the first, whether it is in turn or not. In
   * place of %s stands why the group is in this state.
   */
  private static final String HEAD_FIRST =
      """
         and status = 'held'
       order by case when why = %s then 0 else 1 end, sequence nulls first, position
       fetch first 1 row only
      """;

  private static final String HEAD =
      """
      select *
        from held_message
       where consumer_group = :consumer_group and topic = :topic
         and message_group = :message_group
      """
          + String.format(Locale.ROOT, HEAD_FIRST, ":why");

  /** An error that an operator has answered with a corrected payload is none any more. */
  private static final String BLOCKED_COLUMNS =
      """
      select known.topic, known.name, known.state, known.reason, known.held_count, known.changed_at,
             head.position, head.event_id, head.sequence, head.attempts, head.fingerprint,
             head.last_error,
             exists (select 1
                       from held_message original
                      where original.consumer_group = head.consumer_group
                        and original.topic = head.topic
                        and original.message_group = head.message_group
                        and original.status = 'dead'
                        and original.why = 'replaced'
                        and original.message_id = head.message_id
                        and original.source = head.source
                        and original.event_id = head.event_id
                        and original.attempts = head.attempts) as is_corrected
        from
      """;

  /** A subquery for the position of the head of the group {@code known}. */
  public static final String HEAD_POSITION =
      """
      select position
        from held_message
       where consumer_group = known.consumer_group and topic = known.topic
         and message_group = known.name
      """
          + String.format(Locale.ROOT, HEAD_FIRST, "known.reason");

  private static final String BLOCKED_HEAD =
      """
       known
        left join held_message head
          on head.consumer_group = known.consumer_group and head.topic = known.topic
         and head.message_group = known.name and head.position = (
      """
          + HEAD_POSITION
          + "             )\n";

  private static final String BLOCKED =
      blocked("message_group")
          + " where known.consumer_group = :consumer_group and known.state in (<states>)\n";

  private static final String BLOCKED_ONE =
      blocked("message_group")
          + """
             where known.consumer_group = :consumer_group
               and known.topic = :topic
               and known.name = :message_group
            """;

  static final int FETCH = 1000;

  /**
   * The beginning of a query for {@link BlockedGroup#read}.
   *
   * @param groups the table of the groups, or a query for some of its rows
   */
  static String blocked(String groups) {
    return BLOCKED_COLUMNS + groups + BLOCKED_HEAD;
  }

  /**
   * Reads the groups in these states one by one, however many there are. On PostgreSQL only a
   * transaction reads in parts.
   */
  public void forEachBlocked(
      Handle handle,
      String consumerGroup,
      Collection<GroupState> states,
      Consumer<BlockedGroup> reader) {
    handle
        .createQuery(BLOCKED)
        .setFetchSize(FETCH)
        .bind("consumer_group", consumerGroup)
        .bindList("states", states.stream().map(GroupState::label).toList())
        .map((row, context) -> BlockedGroup.read(consumerGroup, row))
        .forEach(reader);
  }

  /**
   * The head of a parked group: the message that is the cause.
   *
   * @param reason why the group is parked
   */
  public Optional<HeldRow> head(Handle handle, GroupKey key, String reason) {
    return Columns.bindGroup(handle.createQuery(HEAD), key)
        .bind("why", reason)
        .map((row, context) -> HeldRow.placed(row))
        .findOne();
  }

  /** One group, in any state. */
  public Optional<BlockedGroup> blocked(Handle handle, GroupKey key) {
    return Columns.bindGroup(handle.createQuery(BLOCKED_ONE), key)
        .map((row, context) -> BlockedGroup.read(key.consumerGroup(), row))
        .findOne();
  }
}
