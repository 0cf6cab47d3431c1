package dev.lanekeeper.core.store.held;

import dev.lanekeeper.core.message.QueueGroup;
import dev.lanekeeper.core.store.Columns;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.IncomingMessage;
import dev.lanekeeper.core.store.group.MessageGroups;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/**
 * Finds and changes held messages after a change of the rules that extract the group, dedup key and
 * sequence number from a message. Methods that write need the lock on the group's row. Stateless
 * and thread-safe.
 */
public final class HeldKeys {
  private static final String PARKED_QUEUES =
      """
      select topic, name
        from message_group
       where consumer_group = :consumer_group and state = 'parked' and name like :pattern
      """;

  private static final String HELD_POSITIONS =
      """
      select position
        from held_message
       where consumer_group = :consumer_group and topic = :topic
         and message_group = :message_group
         and status = 'held'
      """;

  private static final String BY_ARRIVAL = HELD_POSITIONS + " order by position";

  private static final String BY_SEQUENCE =
      HELD_POSITIONS + " and sequence is not null order by sequence, position";

  private static final String FIND =
      "select * from held_message\n" + HeldMessages.AT_POSITION + " and status = 'held'";

  private static final String SET_KEYS =
      """
      update held_message
         set source = :source,
             event_id = :event_id,
             type = :type,
             sequence = :sequence,
             rising_sequence = :rising_sequence,
             message_format = :message_format,
             fingerprint = :fingerprint
      """
          + HeldMessages.AT_POSITION;

  private static final String REPEATED_NUMBERS =
      """
      select sequence
        from held_message
       where consumer_group = :consumer_group and topic = :topic
         and message_group = :message_group
         and status = 'held' and sequence is not null
       group by sequence
      having count(distinct event_id) > 1 or count(distinct source) > 1
          or sequence between 1 and :last_sequence
      """;

  private static final String ORDER_BY_ARRIVAL =
      """
      update held_message
         set rising_sequence = sequence,
             sequence = null
       where consumer_group = :consumer_group and topic = :topic
         and message_group = :message_group
         and status = 'held' and sequence is not null
      """;

  private static final String STOP_WAITING =
      """
      update held_message
         set rising_sequence = sequence,
             sequence = null,
             position = (select known.last_position
                           from message_group known
                          where known.consumer_group = :consumer_group
                            and known.topic = :topic
                            and known.name = :message_group)
      """
          + HeldMessages.AT_POSITION;

  /**
   * Finds RocketMQ keys that are shared by undecodable messages with a different payload, tag or
   * group. Copies of one event are equal in all of these, so they are not reported.
   */
  private static final String REPEATED_KEYS =
      """
      select count(*)
        from (select message_keys, fingerprint, tag, message_group
                from held_message
               where consumer_group = :consumer_group and status = 'held' and topic = :topic
                 and message_keys <> '' and event_id = message_id
               fetch first 100000 rows only) held
       group by message_keys
      having count(distinct fingerprint) > 1
          or count(distinct tag) > 1
          or count(distinct message_group) > 1
       fetch first 1 row only
      """;

  private final MessageGroups groups = new MessageGroups();

  /**
   * Returns the parked placeholder groups. A placeholder group is named after a queue, and holds
   * that queue's messages that have no message group.
   */
  public List<GroupKey> parkedQueues(Handle handle, String consumerGroup) {
    return MessageGroups.groups(
        handle.createQuery(PARKED_QUEUES).bind("pattern", QueueGroup.PREFIX + "%"), consumerGroup);
  }

  /**
   * Returns the positions of a group's held messages in ascending order. A position identifies a
   * held message within its group, and follows the order of arrival until {@link SendOrder} changes
   * it.
   */
  public List<Long> positions(Handle handle, GroupKey key) {
    return Columns.bindGroup(handle.createQuery(BY_ARRIVAL), key).mapTo(Long.class).list();
  }

  /** Returns the message at a position, if it is still held. */
  public Optional<HeldRow> find(Handle handle, GroupKey key, long position) {
    return Columns.bindGroup(handle.createQuery(FIND), key)
        .bind("position", position)
        .map((row, _) -> HeldRow.read(row))
        .findOne();
  }

  /** Stores the dedup key, type and sequence number of a held message that had none. */
  public void setKeys(Handle handle, IncomingMessage held) {
    Columns.bind(
            Columns.bindGroup(handle.createUpdate(SET_KEYS), held.key()),
            held.hold(Reason.BEHIND, 0, Optional.empty()))
        .bind("position", held.heldPosition())
        .execute();
  }

  /**
   * Stops a group's held messages from waiting for missing sequence numbers, once gaps are allowed.
   * The messages get new positions in the order of their sequence numbers.
   */
  public void stopWaitingForGaps(Handle handle, GroupKey key) {
    for (long position :
        Columns.bindGroup(handle.createQuery(BY_SEQUENCE), key).mapTo(Long.class).list()) {
      groups.takePosition(handle, key);
      Columns.bindGroup(handle.createUpdate(STOP_WAITING), key)
          .bind("position", position)
          .execute();
    }
  }

  /** Returns whether a group has held messages that are ordered by their sequence numbers. */
  public boolean isOrderedBySequence(Handle handle, GroupKey key) {
    return Columns.bindGroup(handle.createQuery(BY_SEQUENCE), key)
        .mapTo(Long.class)
        .findFirst()
        .isPresent();
  }

  /** Returns whether a held message has the number of another event, as with two senders. */
  public boolean numbersRepeat(Handle handle, GroupKey key, long lastSequence) {
    return Columns.bindGroup(handle.createQuery(REPEATED_NUMBERS), key)
        .bind("last_sequence", lastSequence)
        .mapTo(Long.class)
        .findFirst()
        .isPresent();
  }

  /** Orders a group's held messages by their arrival, whatever their sequence numbers. */
  public void orderByArrival(Handle handle, GroupKey key) {
    Columns.bindGroup(handle.createUpdate(ORDER_BY_ARRIVAL), key).execute();
  }

  /** Returns whether different undecodable messages of a topic have the same RocketMQ keys. */
  public boolean keysRepeat(Handle handle, String consumerGroup, String topic) {
    return handle
        .createQuery(REPEATED_KEYS)
        .bind("consumer_group", consumerGroup)
        .bind("topic", topic)
        .mapTo(Long.class)
        .findOne()
        .isPresent();
  }
}
