package dev.lanekeeper.core.store.held;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.store.Columns;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.IncomingMessage;
import dev.lanekeeper.core.store.Origin;
import dev.lanekeeper.core.store.group.MessageGroups;
import java.sql.Timestamp;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.SqlStatement;

/**
 * The table of held messages and dead letters. The rows of each group are numbered; this number is
 * the row's position. Every writer holds the lock on the group's row, so two writers cannot
 * allocate the same position. Stateless and thread-safe.
 */
public final class HeldMessages {

  /** The condition that selects one row of a group. */
  public static final String AT_POSITION =
      """
       where consumer_group = :consumer_group and topic = :topic
         and message_group = :message_group
         and position = :position
      """;

  private static final String ALL_HELD =
      """
       where consumer_group = :consumer_group and topic = :topic
         and message_group = :message_group and status = 'held'
      """;

  private static final String INSERT =
      """
      insert into held_message
        (consumer_group, topic, message_group, position, status, why,
         source, event_id, type, sequence, rising_sequence, message_format, fingerprint,
         tag, message_keys, properties, body, message_id, delivery_attempt, born_at,
         attempts, last_error, queue_name, queue_offset, received_at, held_at)
      select consumer_group, topic, name, coalesce(:position, last_position), :status, :why,
             :source, :event_id, :type, :sequence, :rising_sequence, :message_format, :fingerprint,
             :tag, :message_keys, :properties, :body, :message_id, :delivery_attempt, :born_at,
             :attempts, :last_error, :queue_name, :queue_offset,
             current_timestamp - cast(:seconds_here as double precision) * interval '1' second,
             current_timestamp
        from message_group
       where consumer_group = :consumer_group and topic = :topic and name = :message_group
      """;

  /**
   * Finds rows by dedup key within one group only, so that a copy that was sent to the wrong group
   * does not block a resend to the correct one. The group is compared as an expression, or
   * PostgreSQL may read all its rows from the primary key.
   */
  private static final String FIND =
      """
      select *
        from held_message
       where consumer_group = :consumer_group and source = :source and event_id = :event_id
         and concat(topic, '') = :topic and concat(message_group, '') = :message_group
       order by position
      """;

  /**
   * Selects a group's held messages in their order. Messages without a consecutive sequence number
   * come first, because they wait for no predecessor, only for the group to be unblocked. H2 takes
   * the order from the index only if the query names all its columns.
   */
  static final String IN_ORDER =
      """
        from held_message force index (held_message_in_order)
       where consumer_group = :consumer_group and topic = :topic
         and message_group = :message_group and status = 'held'
       order by consumer_group, status, topic, message_group, sequence nulls first, position
      """;

  /** The condition that the first held message of the group {@code known} waits for no other. */
  public static final String HAS_NEXT =
      """
      (select coalesce(sequence, known.last_sequence)
         from held_message force index (held_message_in_order)
        where consumer_group = known.consumer_group and topic = known.topic
          and message_group = known.name and status = 'held'
        order by consumer_group, status, topic, message_group, sequence nulls first, position
        fetch first 1 row only) <= known.last_sequence + 1
      """;

  private static final String FIRST = "select *" + IN_ORDER + " fetch first 1 row only";

  private static final String STATUS = "select status from held_message\n" + AT_POSITION;

  private static final String GROUPS_PARTLY_APPLIED =
      """
      select distinct topic, message_group as name
        from held_message
       where consumer_group = :consumer_group and status = 'held' and why = 'partly applied'
       order by topic, name
      """;

  private static final String HELD_POSITIONS = "select position from held_message\n" + ALL_HELD;

  private static final String REFUSE =
      "update held_message set status = 'dead', why = 'ended'\n" + ALL_HELD;

  private static final String REFUSE_CONFLICTS =
      "update held_message set status = 'dead'\n" + ALL_HELD + "   and why = 'conflict'";

  private static final String ANY_WITH_REASON =
      "select 1 from held_message\n" + ALL_HELD + "   and why = :why fetch first 1 row only";

  private static final String MARK_OVERTAKEN =
      "update held_message set why = 'reordered'\n"
          + ALL_HELD
          + "   and why = 'behind' and queue_name != :queue_name and born_at < :born_at"
          + " and sequence is null and rising_sequence is null";

  private static final String DISCARD =
      "update held_message set status = 'discarded', discarded_by = :discarded_by\n"
          + AT_POSITION
          + "   and status = 'dead'";

  private static final String ANY_WITH_KEY =
      "select 1 from held_message\n"
          + ALL_HELD
          + "   and source = :source and event_id = :event_id fetch first 1 row only";

  private static final String ANY_CONFLICT_WITH_KEY =
      "select 1 from held_message\n"
          + ALL_HELD
          + "   and source = :source and event_id = :event_id and why = 'conflict'"
          + " fetch first 1 row only";

  private static final String REMOVE = "delete from held_message\n" + AT_POSITION;

  private static final String REPLACE_BODY =
      """
      update held_message
         set body = :body,
             fingerprint = :fingerprint
      """
          + AT_POSITION;

  private static final String SET_PROPERTIES =
      "update held_message set properties = :properties\n"
          + AT_POSITION
          + "   and fingerprint = :fingerprint";

  private static final String CHANGE =
      """
      update held_message
         set status = :status,
             why = :why,
             attempts = :attempts,
             last_error = :last_error,
             started_by = null
      """
          + AT_POSITION;

  private final MessageGroups groups = new MessageGroups();

  /**
   * Adds a row.
   *
   * @param sinceDelivery how long ago the broker delivered the message
   */
  public void add(
      Handle handle, GroupKey key, HeldStatus status, HeldMessage message, Duration sinceDelivery) {
    groups.takePosition(handle, key);
    insert(handle, key, OptionalLong.empty(), status, message, sinceDelivery);
  }

  /** Stores a formerly held message again at its old position, after its row was deleted. */
  public void restore(Handle handle, IncomingMessage incoming) {

    HeldMessage message = incoming.hold(Reason.BEHIND, 0, Optional.empty());
    insert(
        handle, incoming.key(), incoming.heldPosition(), HeldStatus.HELD, message, Duration.ZERO);
  }

  private void insert(
      Handle handle,
      GroupKey key,
      OptionalLong position,
      HeldStatus status,
      HeldMessage message,
      Duration sinceDelivery) {
    Columns.bind(Columns.bindGroup(handle.createUpdate(INSERT), key), message)
        .bind("position", position)
        .bind("status", status.label())
        .bind("last_error", message.lastError().map(error -> Columns.error(handle, error)))
        .bind("seconds_here", sinceDelivery.toNanos() / 1e9)
        .execute();
  }

  /**
   * Stores a message that is not applied: adds a row for one that comes from the broker, and
   * changes the row of one that is held already.
   */
  public void store(
      Handle handle,
      IncomingMessage incoming,
      HeldStatus status,
      Reason reason,
      int attempts,
      Optional<String> error) {
    if (incoming.heldPosition().isPresent()) {
      long position = incoming.heldPosition().getAsLong();
      change(handle, incoming.key(), position, status, reason, attempts, error);
      return;
    }

    HeldMessage message = incoming.hold(reason, attempts, error);
    add(handle, incoming.key(), status, message, incoming.sinceDelivery().get());
  }

  /**
   * Finds the held messages and dead letters with a dedup key. There can be several if messages
   * with different content share the key.
   */
  public List<HeldMessage> find(Handle handle, GroupKey key, DedupKey dedupKey) {
    return Columns.bindGroup(handle.createQuery(FIND), key)
        .bind("source", dedupKey.source())
        .bind("event_id", dedupKey.id())
        .map((row, _) -> HeldRow.message(row))
        .list();
  }

  /** Returns whether a message with this key still waits to be applied. */
  public boolean isHeld(Handle handle, GroupKey key, DedupKey dedupKey) {
    return exists(handle, ANY_WITH_KEY, key, dedupKey);
  }

  /** Returns whether a message with this key is held because of a conflict. */
  public boolean hasConflict(Handle handle, GroupKey key, DedupKey dedupKey) {
    return exists(handle, ANY_CONFLICT_WITH_KEY, key, dedupKey);
  }

  private static boolean exists(Handle handle, String sql, GroupKey key, DedupKey dedupKey) {
    return Columns.bindGroup(handle.createQuery(sql), key)
        .bind("source", dedupKey.source())
        .bind("event_id", dedupKey.id())
        .mapTo(Integer.class)
        .findOne()
        .isPresent();
  }

  /** Returns the first held message of a group that does not wait for a predecessor. */
  public Optional<HeldRow> next(Handle handle, GroupKey key, long lastSequence) {
    return Columns.bindGroup(handle.createQuery(FIRST), key)
        .map((row, _) -> HeldRow.read(row))
        .findOne()
        .filter(first -> !first.message().waitsAfter(lastSequence));
  }

  /** Turns the held messages of a group into dead letters, and returns their positions. */
  public List<Long> deadLetterRemaining(Handle handle, GroupKey key) {
    List<Long> positions =
        Columns.bindGroup(handle.createQuery(HELD_POSITIONS), key).mapTo(Long.class).list();
    Columns.bindGroup(handle.createUpdate(REFUSE), key).execute();
    return positions;
  }

  /** Returns whether a message of the group is held for the reason with the given label. */
  public boolean hasReason(Handle handle, GroupKey key, String why) {
    return Columns.bindGroup(handle.createQuery(ANY_WITH_REASON), key)
        .bind("why", why)
        .mapTo(Integer.class)
        .findOne()
        .isPresent();
  }

  /**
   * Turns the conflicts among a group's held messages into dead letters, and returns their number.
   */
  public int deadLetterConflicts(Handle handle, GroupKey key) {
    return Columns.bindGroup(handle.createUpdate(REFUSE_CONFLICTS), key).execute();
  }

  /**
   * Sets {@link Reason#REORDERED} on a group's overtaken held messages. A message was overtaken if
   * it was sent before a message that is already applied, but to a different queue.
   */
  public void markOvertaken(Handle handle, GroupKey key, Origin applied) {
    Columns.bindGroup(handle.createUpdate(MARK_OVERTAKEN), key)
        .bind("queue_name", applied.queue())
        .bind("born_at", new Timestamp(applied.millis()))
        .execute();
  }

  /** Deletes the row of a held message or dead letter. */
  public void remove(Handle handle, GroupKey key, long position) {
    at(handle.createUpdate(REMOVE), key, position).execute();
  }

  /** Updates the status, reason, attempt count and error of a stored message. */
  public void change(
      Handle handle,
      GroupKey key,
      long position,
      HeldStatus status,
      Reason reason,
      int attempts,
      Optional<String> lastError) {
    at(handle.createUpdate(CHANGE), key, position)
        .bind("status", status.label())
        .bind("why", reason.label())
        .bind("attempts", attempts)
        .bind("last_error", lastError.map(error -> Columns.error(handle, error)))
        .execute();
  }

  /** Marks a dead letter as discarded by an operator's action. Returns false if it is none. */
  public boolean discard(Handle handle, GroupKey key, long position, long action) {
    return at(handle.createUpdate(DISCARD), key, position).bind("discarded_by", action).execute()
        == 1;
  }

  private static <S extends SqlStatement<S>> S at(S statement, GroupKey key, long position) {
    return Columns.bindGroup(statement, key).bind("position", position);
  }

  public boolean isDead(Handle handle, GroupKey key, long position) {
    return status(handle, key, position).equals(Optional.of(HeldStatus.DEAD));
  }

  /** Returns the status of a row, if it exists. */
  public Optional<HeldStatus> status(Handle handle, GroupKey key, long position) {
    return at(handle.createQuery(STATUS), key, position)
        .mapTo(String.class)
        .findOne()
        .map(label -> HeldStatus.valueOf(label.toUpperCase(Locale.ROOT)));
  }

  /** Returns the groups that hold a message that may be partly applied. */
  public List<GroupKey> partlyAppliedGroups(Handle handle, String consumerGroup) {
    return MessageGroups.groups(handle.createQuery(GROUPS_PARTLY_APPLIED), consumerGroup);
  }

  public void replaceBody(
      Handle handle, GroupKey key, long position, byte[] body, String fingerprint) {
    at(handle.createUpdate(REPLACE_BODY), key, position)
        .bind("body", body)
        .bind("fingerprint", fingerprint)
        .execute();
  }

  /**
   * Changes the {@link RawMessage#mark} of a row, unless its body was replaced since it was read.
   */
  public void mark(Handle handle, GroupKey key, HeldRow row, String mark) {
    RawMessage raw = row.message().raw();
    at(handle.createUpdate(SET_PROPERTIES), key, row.position())
        .bind("properties", Columns.properties(raw.withBody(raw.body(), Optional.of(mark))))
        .bind("fingerprint", row.message().fingerprint())
        .execute();
  }

  /** Returns the held message or dead letter at a position. */
  public Optional<HeldRow> read(Handle handle, GroupKey key, long position) {
    return at(handle.createQuery("select * from held_message\n" + AT_POSITION), key, position)
        .map((row, _) -> HeldRow.read(row))
        .findOne();
  }
}
