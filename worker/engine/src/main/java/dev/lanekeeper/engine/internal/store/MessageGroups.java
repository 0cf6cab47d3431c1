package dev.lanekeeper.engine.internal.store;

import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.Query;

/**
 * The table of message groups. Code that changes a group first locks its row until the end of the
 * transaction (worker/design.md, G6). Stateless and thread-safe.
 */
public final class MessageGroups {

  private static final String CREATE_IF_ABSENT =
      """
      insert into message_group
        (consumer_group, topic, name, state, last_sequence, held_count, changed_by, changed_at)
      select :consumer_group, :topic, :message_group, 'open', 0, 0, 'worker', current_timestamp
       where
      """
          + DeferredMessages.NONE_AHEAD
          + "on conflict do nothing";

  private static final String READ =
      """
      select state, first_sequence, last_sequence, sent_millis, held_count, reason, origin_queue,
             origin_millis
        from message_group
       where consumer_group = :consumer_group and topic = :topic and name = :message_group
      """;

  private static final String LOCK =
      READ + "   and " + DeferredMessages.NONE_AHEAD + "   for update";

  private static final String ADVANCE =
      """
      update message_group
         set last_sequence = :last_sequence, sent_millis = greatest(sent_millis, :sent_millis)
       where consumer_group = :consumer_group and topic = :topic and name = :message_group
      """;

  private static final String SET_ORIGIN =
      """
      update message_group
         set origin_queue = :origin_queue,
             origin_millis = :origin_millis
       where consumer_group = :consumer_group and topic = :topic and name = :message_group
      """;

  private static final String START =
      """
      update message_group
         set first_sequence = :first_sequence,
             last_sequence = :last_sequence
       where consumer_group = :consumer_group and topic = :topic and name = :message_group
      """;

  private static final String CHANGE =
      """
      update message_group
         set state = :state,
             held_count = :held_count,
             reason = :reason,
             changed_by = :changed_by,
             changed_at = current_timestamp
       where consumer_group = :consumer_group and topic = :topic and name = :message_group
      """;

  private static final String COUNT_HELD =
      """
      update message_group
         set held_count = held_count + :more
       where consumer_group = :consumer_group and topic = :topic and name = :message_group
      """;

  /**
   * Allocates the position of a group's next held message. The position also exceeds those in
   * {@code held_message}, where rows can remain if the group was purged and started again.
   */
  private static final String TAKE_POSITION =
      """
      update message_group
         set last_position =
               greatest(
                 last_position,
                 (select coalesce(max(position), 0)
                    from held_message
                   where consumer_group = :consumer_group
                     and topic = :topic
                     and message_group = :message_group))
               + 1
       where consumer_group = :consumer_group and topic = :topic and name = :message_group
      """;

  private static final String GROUPS_TO_DRAIN =
      """
      select distinct held.topic, held.message_group
        from held_message held
        join message_group known
          on known.consumer_group = held.consumer_group
         and known.topic = held.topic
         and known.name = held.message_group
       where held.consumer_group = :consumer_group
         and held.status = 'held'
         and known.state in ('open', 'waiting')
         and (held.sequence is null or held.sequence <= known.last_sequence + 1)
      """;

  private static final String NOW = "select current_timestamp";

  private static final String WAITING_SINCE =
      """
      select held.topic, held.message_group
        from held_message held
        join message_group known
          on known.consumer_group = held.consumer_group
         and known.topic = held.topic
         and known.name = held.message_group
       where held.consumer_group = :consumer_group
         and held.status = 'held'
         and known.state = 'waiting'
         and known.changed_at < :since
       group by held.topic, held.message_group
      having min(held.held_at) < :since
      """;

  /** Locks a group's row until the transaction ends. Creates the row if it is missing. */
  public MessageGroup lock(Handle handle, GroupKey key) {
    return lockIfFirst(handle, key, DeferredCopy.HELD_POSITION).orElseThrow();
  }

  /**
   * Locks a group's row like {@link #lock}. Returns empty, without waiting for the lock, if the
   * group has a deferred message before the given position.
   */
  public Optional<MessageGroup> lockIfFirst(Handle handle, GroupKey key, long deferredPosition) {
    Supplier<Optional<MessageGroup>> lock =
        () -> query(handle.createQuery(LOCK).bind("deferred_position", deferredPosition), key);
    return lock.get()
        .or(
            () -> {
              Columns.bindGroup(handle.createUpdate(CREATE_IF_ABSENT), key)
                  .bind("deferred_position", deferredPosition)
                  .execute();
              return lock.get();
            });
  }

  /** Reads a group's row without a lock, so the result may be outdated. */
  public Optional<MessageGroup> read(Handle handle, GroupKey key) {
    return query(handle.createQuery(READ), key);
  }

  /** Sets the number with which a group's sequence starts, and returns the changed row. */
  public MessageGroup start(Handle handle, GroupKey key, long firstSequence) {
    Columns.bindGroup(handle.createUpdate(START), key)
        .bind("first_sequence", firstSequence)
        .bind("last_sequence", firstSequence - 1)
        .execute();
    return lock(handle, key);
  }

  /** Sets the group's highest sequence number that has a final result. */
  public void advance(Handle handle, GroupKey key, long lastSequence) {
    advance(handle, key, lastSequence, Instant.EPOCH);
  }

  /** Advances a group past a message that was sent at the given time. */
  public void advance(Handle handle, GroupKey key, long lastSequence, Instant sentAt) {
    Columns.bindGroup(handle.createUpdate(ADVANCE), key)
        .bind("last_sequence", lastSequence)
        .bind("sent_millis", sentAt.toEpochMilli())
        .execute();
  }

  /** Records the queue and send time of the group's newest applied message. */
  public void setOrigin(Handle handle, GroupKey key, Origin origin) {
    Origin.bind(Columns.bindGroup(handle.createUpdate(SET_ORIGIN), key), Optional.of(origin))
        .execute();
  }

  /** Adds a positive or negative number to the count of held messages. */
  public void adjustHeldCount(Handle handle, GroupKey key, int delta) {
    Columns.bindGroup(handle.createUpdate(COUNT_HELD), key).bind("more", delta).execute();
  }

  /**
   * Allocates the position of the group's next held message, and stores it in {@code
   * last_position}.
   */
  void takePosition(Handle handle, GroupKey key) {
    Columns.bindGroup(handle.createUpdate(TAKE_POSITION), key).execute();
  }

  /** Sets the state of a group, and records why and by whom it was changed. */
  public void change(
      Handle handle,
      GroupKey key,
      GroupState state,
      int heldCount,
      Optional<String> reason,
      String changedBy) {
    Columns.bindGroup(handle.createUpdate(CHANGE), key)
        .bind("state", state.label())
        .bind("held_count", heldCount)
        .bind("reason", reason)
        .bind("changed_by", changedBy)
        .execute();
  }

  /**
   * Returns the groups in the state {@code open} or {@code waiting} that have a held message whose
   * turn has come.
   */
  public List<GroupKey> groupsToDrain(Handle handle, String consumerGroup) {
    return groups(handle.createQuery(GROUPS_TO_DRAIN), consumerGroup);
  }

  /**
   * Returns the groups that have waited for a missing message longer than the given time, by the
   * database's clock.
   */
  public List<GroupKey> waitingLongerThan(Handle handle, String consumerGroup, Duration time) {
    Instant now =
        handle.createQuery(NOW).map((row, context) -> row.getTimestamp(1).toInstant()).one();
    return groups(
        handle.createQuery(WAITING_SINCE).bind("since", Timestamp.from(now.minus(time))),
        consumerGroup);
  }

  private static List<GroupKey> groups(Query query, String consumerGroup) {
    return query
        .bind("consumer_group", consumerGroup)
        .map(
            (row, context) ->
                new GroupKey(consumerGroup, row.getString("topic"), row.getString("message_group")))
        .list();
  }

  private static Optional<MessageGroup> query(Query query, GroupKey key) {
    return Columns.bindGroup(query, key)
        .map(
            (row, context) ->
                new MessageGroup(
                    GroupState.ofLabel(row.getString("state")),
                    Columns.optionalLong(row, "first_sequence"),
                    row.getLong("last_sequence"),
                    row.getLong("sent_millis"),
                    row.getInt("held_count"),
                    Optional.ofNullable(row.getString("reason")),
                    Origin.read(row)))
        .findOne();
  }
}
