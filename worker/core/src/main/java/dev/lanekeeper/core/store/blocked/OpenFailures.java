package dev.lanekeeper.core.store.blocked;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.store.Columns;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.group.GroupState;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.Query;

/**
 * Finds out whether a message's failure still needs a repair, whichever worker has the message now.
 * Reads only the rows of that message and its group, and takes no locks. Immutable.
 *
 * @param onExhausted with {@code skip}, a dead letter takes the place of a parked group
 */
public record OpenFailures(OnExhausted onExhausted) {
  private static final String SELECT =
      """
      select coalesce((select state from message_group
                        where consumer_group = :consumer_group and topic = :topic
                          and name = :message_group), 'open') as state,
             exists (select 1 from attempt
                      where consumer_group = :consumer_group
                        and source = :source and event_id = :event_id)
               and not exists (select 1 from inbox
                                where consumer_group = :consumer_group
                                  and source = :source and event_id = :event_id) as is_retried,
             exists (select 1 from held_message
                      where consumer_group = :consumer_group
                        and source = :source and event_id = :event_id
                        and status = 'held') as is_held,
             exists (select 1 from held_message
                      where consumer_group = :consumer_group
                        and source = :source and event_id = :event_id
                        and status = 'dead' and why <> 'replaced') as is_dead
      """;

  /** Returns whether the group is parked, or the message is still retried. */
  public boolean isOpen(Handle handle, GroupKey group, DedupKey message) {
    Query query = Columns.bindGroup(handle.createQuery(SELECT), group);
    return Columns.bindKey(query, group.consumerGroup(), message)
        .map((row, _) -> {
          GroupState state = GroupState.ofLabel(row.getString("state"));
          return state == GroupState.PARKED
              || (state != GroupState.PAUSED
                  && (row.getBoolean("is_retried") || row.getBoolean("is_held")))
              || (onExhausted == OnExhausted.SKIP && row.getBoolean("is_dead"));
        })
        .one();
  }
}
