package dev.lanekeeper.core.store.group;

import dev.lanekeeper.core.store.Columns;
import dev.lanekeeper.core.store.GroupKey;
import java.util.Map;
import java.util.OptionalLong;
import org.jdbi.v3.core.Handle;

/**
 * Prepares the stored messages of a group whose sequence numbers start again. The caller holds the
 * lock on the group's row. Not thread-safe.
 */
public record RestartedSequence(Handle handle, GroupKey key) {

  private static final String OF_GROUP =
      """
       where consumer_group = :consumer_group and topic = :topic and message_group = :message_group
      """;

  /** Matches the dead letters that were refused after the group had ended. */
  private static final String REFUSED =
      OF_GROUP
          + """
             and status = 'dead' and why in ('conflict', 'ended')
             and held_at > (select changed_at from message_group
                             where consumer_group = :consumer_group and topic = :topic
                               and name = :message_group)
          """;

  private static final String FIND_REFUSED =
      "select source, event_id, message_id from held_message\n" + REFUSED;

  private static final String FORGET_REFUSAL =
      """
      delete from inbox
       where consumer_group = :consumer_group and source = :source and event_id = :event_id
         and message_id = :message_id and fate = 'rejected'
      """;

  private static final String HOLD_REFUSED =
      "update held_message set status = 'held', why = 'behind', last_error = null\n" + REFUSED;

  private static final String REUSED =
      OF_GROUP + "   and status = 'held' and sequence <= :last_sequence";

  private static final String LOWEST_REUSED =
      "select min(sequence) as lowest from held_message\n" + REUSED;

  private static final String RELEASE =
      "update held_message set why = 'behind', last_error = null\n" + REUSED;

  /**
   * Turns the messages that an ended group has refused into held messages, and returns their
   * number.
   */
  public int holdRefused() {
    for (Map<String, Object> refused :
        Columns.bindGroup(handle.createQuery(FIND_REFUSED), key).mapToMap().list()) {
      handle
          .createUpdate(FORGET_REFUSAL)
          .bindMap(refused)
          .bind("consumer_group", key.consumerGroup())
          .execute();
    }
    return Columns.bindGroup(handle.createUpdate(HOLD_REFUSED), key).execute();
  }

  /**
   * Clears the conflicts of the held messages up to a sequence number, and returns the lowest of
   * their numbers.
   */
  public OptionalLong releaseUpTo(long lastSequence) {
    Columns.bindGroup(handle.createUpdate(RELEASE), key)
        .bind("last_sequence", lastSequence)
        .execute();
    return Columns.bindGroup(handle.createQuery(LOWEST_REUSED), key)
        .bind("last_sequence", lastSequence)
        .map((row, _) -> Columns.optionalLong(row, "lowest"))
        .one();
  }
}
