package dev.lanekeeper.core.store.group;

import static dev.lanekeeper.core.store.sql.Column.number;
import static dev.lanekeeper.core.store.sql.Column.text;

import dev.lanekeeper.core.store.Columns;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.Origin;
import dev.lanekeeper.core.store.deferred.DeferredCopy;
import dev.lanekeeper.core.store.deferred.DeferredMessages;
import dev.lanekeeper.core.store.held.HeldMessages;
import dev.lanekeeper.core.store.sql.Column;
import dev.lanekeeper.core.store.sql.Dialect;
import dev.lanekeeper.core.store.sql.KeyLookup;
import dev.lanekeeper.core.store.sql.RowSet;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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

  private static final String LOCK = READ + "   for update";

  private static final String LOCK_IF_FIRST =
      READ + "   and " + DeferredMessages.NONE_AHEAD + "   for update";

  private static final KeyLookup LOCK_ALL =
      KeyLookup.beginningBatch(
          """
          select name, state, first_sequence, last_sequence, sent_millis, held_count, reason,
                 origin_queue, origin_millis
            from message_group force index (primary)
           where consumer_group = :consumer_group and topic = :topic and name in (<keys>)
           order by name
             for update
          """);

  private static final String UPDATE =
      """
      update message_group
         set state = :state, first_sequence = :first_sequence, last_sequence = :last_sequence,
             sent_millis = :sent_millis, held_count = :held_count, reason = :reason,
             origin_queue = :origin_queue, origin_millis = :origin_millis,
             active_at = current_timestamp,
             changed_by = coalesce(:changed_by, changed_by),
             changed_at = case when cast(:changed_by as varchar) is null then changed_at
                               else current_timestamp end
       where consumer_group = :consumer_group and topic = :topic and name = :name
      """;

  private static final RowSet<Row> ROWS =
      new RowSet<>(
          "message_group",
          List.of(
              text("consumer_group", row -> row.key().consumerGroup()),
              text("topic", row -> row.key().topic()),
              text("name", row -> row.key().name()),
              text("state", row -> row.group().state().label()),
              number("first_sequence", row -> Column.orNull(row.group().firstSequence())),
              number("last_sequence", row -> row.group().lastSequence()),
              number("sent_millis", row -> row.group().sentMillis()),
              number("held_count", row -> (long) row.group().heldCount()),
              text("reason", row -> row.group().reason().orElse(null)),
              text("origin_queue", row -> row.group().origin().map(Origin::queue).orElse(null)),
              number(
                  "origin_millis", row -> row.group().origin().map(Origin::millis).orElse(null))),
          Map.of(
              "changed_by",
              "'worker'",
              "changed_at",
              "current_timestamp",
              "active_at",
              "current_timestamp"));

  private static final List<String> KEY = List.of("consumer_group", "topic", "name");

  private static final List<String> PROGRESS =
      List.of(
          "first_sequence",
          "last_sequence",
          "sent_millis",
          "origin_queue",
          "origin_millis",
          "active_at");

  private static final List<String> PROGRESS_AND_STATE =
      Stream.concat(PROGRESS.stream(), Stream.of("state", "changed_at")).toList();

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
      select topic, name as message_group
        from message_group known
       where consumer_group = :consumer_group and state = 'waiting' and
      """
          + HeldMessages.HAS_NEXT;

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

  /** A group with its key. */
  public record Row(GroupKey key, MessageGroup group) {}

  /** Locks a group's row until the transaction ends. Creates the row if it is missing. */
  public MessageGroup lock(Handle handle, GroupKey key) {
    return lockIfFirst(handle, key, DeferredCopy.HELD_POSITION).orElseThrow();
  }

  /**
   * Locks a group's row like {@link #lock}. Returns empty, without waiting for the lock, if the
   * group has a deferred message before the given position.
   */
  public Optional<MessageGroup> lockIfFirst(Handle handle, GroupKey key, long deferredPosition) {
    // No deferred message precedes a held one.
    String sql = deferredPosition == DeferredCopy.HELD_POSITION ? LOCK : LOCK_IF_FIRST;
    Supplier<Optional<MessageGroup>> lock =
        () -> query(handle.createQuery(sql).bind("deferred_position", deferredPosition), key);
    return lock.get()
        .or(() -> {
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

  /** Locks those groups of one topic that exist, and returns them. The keys are sorted by name. */
  public Map<String, MessageGroup> lockAll(Handle handle, List<GroupKey> keys) {

    return LOCK_ALL
        .ofGroups(handle, keys)
        .map((row, _) -> Map.entry(row.getString("name"), group(row)))
        .collectToMap(Map.Entry::getKey, Map.Entry::getValue);
  }

  /** Creates groups. Returns false if one exists, in which case the caller must roll back. */
  public boolean createAll(Handle handle, Dialect dialect, List<Row> rows) {
    return ROWS.insert(handle, dialect, rows).count() == rows.size();
  }

  /** Writes locked groups that were open, and have advanced or ended. */
  public void advanceAll(Handle handle, Dialect dialect, List<Row> rows) {
    rows.stream()
        .collect(Collectors.partitioningBy(row -> row.group().isActive()))
        .forEach((isOpen, alike) ->
            ROWS.update(handle, dialect, alike, KEY, isOpen ? PROGRESS : PROGRESS_AND_STATE));
  }

  /**
   * Writes a locked group.
   *
   * @param changedBy who has changed the state; empty to keep the author and time of the last
   *     change
   */
  public void update(Handle handle, Row row, Optional<String> changedBy) {
    Columns.bind(handle.createUpdate(UPDATE), ROWS.columns(), row)
        .bind("changed_by", changedBy.orElse(null))
        .execute();
  }

  /**
   * Allocates the position of the group's next held message, and stores it in {@code
   * last_position}.
   */
  public void takePosition(Handle handle, GroupKey key) {
    Columns.bindGroup(handle.createUpdate(TAKE_POSITION), key).execute();
  }

  /** Returns the waiting groups that have a held message whose turn has come. */
  public List<GroupKey> groupsToDrain(Handle handle, String consumerGroup) {
    return groups(handle.createQuery(GROUPS_TO_DRAIN), consumerGroup);
  }

  /**
   * Returns the groups that have waited for a missing message longer than the given time, by the
   * database's clock.
   */
  public List<GroupKey> waitingLongerThan(Handle handle, String consumerGroup, Duration time) {
    Instant now = handle.createQuery(NOW).map((row, _) -> row.getTimestamp(1).toInstant()).one();
    return groups(
        handle.createQuery(WAITING_SINCE).bind("since", Timestamp.from(now.minus(time))),
        consumerGroup);
  }

  /** Runs a query for the topics and names of groups. */
  public static List<GroupKey> groups(Query query, String consumerGroup) {
    return query
        .bind("consumer_group", consumerGroup)
        .map((row, _) -> new GroupKey(consumerGroup, row.getString(1), row.getString(2)))
        .list();
  }

  private static Optional<MessageGroup> query(Query query, GroupKey key) {
    return Columns.bindGroup(query, key).map((row, _) -> group(row)).findOne();
  }

  private static MessageGroup group(ResultSet row) throws SQLException {
    return new MessageGroup(
        GroupState.ofLabel(row.getString("state")),
        Columns.optionalLong(row, "first_sequence"),
        row.getLong("last_sequence"),
        row.getLong("sent_millis"),
        row.getInt("held_count"),
        Optional.ofNullable(row.getString("reason")),
        Origin.read(row));
  }
}
