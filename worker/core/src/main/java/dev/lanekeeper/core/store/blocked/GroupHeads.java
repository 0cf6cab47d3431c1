package dev.lanekeeper.core.store.blocked;

import dev.lanekeeper.common.jdbc.Rows;
import dev.lanekeeper.core.store.Columns;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.group.GroupState;
import dev.lanekeeper.core.store.held.HeldRow;
import java.util.Collection;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.Query;

/**
 * Reads blocked groups and their heads. The head is the held message that blocks its group. Takes
 * no locks. Stateless and thread-safe.
 */
public final class GroupHeads {

  /**
   * Selects a group's head: the first message that is held for the reason for which the group is
   * blocked (such as a conflict), or else the first held message. {@code %s} stands for the SQL
   * expression of the group's reason.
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

  /**
   * The columns of a blocked group and its head. {@code is_corrected} is true if an operator has
   * replaced the head's payload since its last attempt, and has not reverted the change. The head's
   * error then belongs to the old payload.
   */
  private static final String BLOCKED_COLUMNS =
      """
      select known.consumer_group,
             known.topic, known.name, known.state, known.reason, known.held_count, known.changed_at,
             head.position, head.event_id, head.sequence, head.attempts, head.fingerprint,
             head.last_error as error,
             head.fingerprint <>
                    (select original.fingerprint from held_message original
                      where original.consumer_group = head.consumer_group
                        and original.topic = head.topic
                        and original.message_group = head.message_group
                        and original.status = 'dead'
                        and original.why = 'replaced'
                        and original.message_id = head.message_id
                        and original.source = head.source
                        and original.event_id = head.event_id
                        and original.attempts = head.attempts
                      order by original.position
                      fetch first 1 row only) as is_corrected
        from
      """;

  /**
   * A correlated subquery for the position of a group's head. The outer query must give {@code
   * message_group} the alias {@code known}.
   */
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

  public static final int FETCH_SIZE = 1000;

  /**
   * Returns the select and from clauses for {@link BlockedGroup}.
   *
   * @param groups the table of groups, or a subquery on it
   */
  public static String blocked(String groups) {
    return BLOCKED_COLUMNS + groups + BLOCKED_HEAD;
  }

  /**
   * Streams the groups in these states. PostgreSQL fetches rows in chunks only inside a
   * transaction.
   */
  public void forEachBlocked(
      Handle handle,
      String consumerGroup,
      Collection<GroupState> states,
      Consumer<BlockedGroup> reader) {
    Query query =
        handle
            .createQuery(BLOCKED)
            .setFetchSize(FETCH_SIZE)
            .bind("consumer_group", consumerGroup)
            .bindList("states", states.stream().map(GroupState::label).toList());
    Rows.of(query, BlockedGroup.class).forEach(reader);
  }

  /** Returns the head of a group that is parked for the given reason. */
  public Optional<HeldRow> head(Handle handle, GroupKey key, String reason) {
    return Columns.bindGroup(handle.createQuery(HEAD), key)
        .bind("why", reason)
        .map((row, _) -> HeldRow.read(row))
        .findOne();
  }

  /** Returns a group in any state, with its head. */
  public Optional<BlockedGroup> blocked(Handle handle, GroupKey key) {
    Query query = Columns.bindGroup(handle.createQuery(BLOCKED_ONE), key);
    return Rows.of(query, BlockedGroup.class).findOne();
  }
}
