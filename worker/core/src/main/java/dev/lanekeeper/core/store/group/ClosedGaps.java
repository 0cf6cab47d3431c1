package dev.lanekeeper.core.store.group;

import dev.lanekeeper.core.store.Columns;
import dev.lanekeeper.core.store.GroupKey;
import java.util.List;
import org.jdbi.v3.core.Handle;

/**
 * Finds groups that were parked because a sequence number was missing, and have since received that
 * message. Omits groups with a message that may be partly applied; such groups must stay parked.
 * Stateless and thread-safe.
 */
public final class ClosedGaps {
  private static final String ALL =
      """
      select known.topic, known.name
        from message_group known
       where known.consumer_group = :consumer_group
         and known.state = 'parked' and known.reason = 'gap'
         and exists (select 1
                       from held_message held
                      where held.consumer_group = known.consumer_group
                        and held.topic = known.topic and held.message_group = known.name
                        and held.status = 'held' and held.sequence = known.last_sequence + 1)
         and not exists (select 1
                           from held_message held
                          where held.consumer_group = known.consumer_group
                            and held.topic = known.topic and held.message_group = known.name
                            and held.status = 'held' and held.why = 'partly applied')
      """;
  private static final String ONE =
      ALL + " and known.topic = :topic and known.name = :message_group";

  public List<GroupKey> find(Handle handle, String consumerGroup) {
    return MessageGroups.groups(handle.createQuery(ALL), consumerGroup);
  }

  public boolean contains(Handle handle, GroupKey key) {
    return Columns.bindGroup(handle.createQuery(ONE), key)
        .mapTo(String.class)
        .findOne()
        .isPresent();
  }
}
