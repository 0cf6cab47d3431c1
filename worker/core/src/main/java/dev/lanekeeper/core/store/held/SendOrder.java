package dev.lanekeeper.core.store.held;

import dev.lanekeeper.core.store.Columns;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.Origin;
import dev.lanekeeper.core.store.group.MessageGroups;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.jdbi.v3.core.Handle;

/**
 * Puts a group's held messages from several queues into the order in which they were sent. In the
 * order of their arrival, they would overtake each other again. Messages of one queue keep their
 * order whatever their send times, as in {@link Origin}. Stateless and thread-safe.
 */
public final class SendOrder {
  /** Messages with numbers count as one queue, so that they keep their order too. */
  private static final String BY_ARRIVAL =
      """
      select position, born_at,
             case when rising_sequence is null then coalesce(queue_name, '') else '' end as queue
        from held_message
       where consumer_group = :consumer_group and topic = :topic
         and message_group = :message_group
         and status = 'held' and sequence is null and position <> :position
       order by position
      """;

  private static final String MOVE_TO_END =
      """
      update held_message
         set position = (select known.last_position
                           from message_group known
                          where known.consumer_group = :consumer_group
                            and known.topic = :topic
                            and known.name = :message_group)
      """
          + HeldMessages.AT_POSITION;

  private static final Comparator<Entry> BY_SEND_TIME =
      Comparator.comparingLong(Entry::millis).thenComparingLong(Entry::position);

  private record Entry(long position, String queue, long millis) {}

  /**
   * Gives the messages new positions, as far as necessary. The caller holds the lock on the group's
   * row.
   *
   * @param current the position of the message that is being applied, which is left alone
   */
  public void sortHeld(Handle handle, GroupKey key, long current) {
    List<Entry> arrived =
        Columns.bindGroup(handle.createQuery(BY_ARRIVAL), key)
            .bind("position", current)
            .map((row, _) ->
                new Entry(
                    row.getLong("position"),
                    row.getString("queue"),
                    row.getTimestamp("born_at").getTime()))
            .list();
    boolean isInPlace = true;
    long previous = Long.MIN_VALUE;
    for (Entry entry : merge(arrived)) {
      isInPlace = isInPlace && entry.position() > previous;
      previous = entry.position();
      if (!isInPlace) {
        new MessageGroups().takePosition(handle, key);
        Columns.bindGroup(handle.createUpdate(MOVE_TO_END), key)
            .bind("position", entry.position())
            .execute();
      }
    }
  }

  private static List<Entry> merge(List<Entry> arrived) {
    Map<String, Queue<Entry>> queues = new HashMap<>();
    arrived.forEach(
        entry -> queues.computeIfAbsent(entry.queue(), _ -> new ArrayDeque<>()).add(entry));
    List<Entry> merged = new ArrayList<>();
    while (!queues.isEmpty()) {
      merged.add(
          Collections.min(queues.values(), Comparator.comparing(Queue::element, BY_SEND_TIME))
              .remove());
      queues.values().removeIf(Queue::isEmpty);
    }
    return merged;
  }
}
