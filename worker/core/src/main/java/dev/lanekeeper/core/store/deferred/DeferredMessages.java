package dev.lanekeeper.core.store.deferred;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.core.message.QueueOffset;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.store.Columns;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.held.HeldRow;
import dev.lanekeeper.core.store.queue.SettledOffsets;
import dev.lanekeeper.core.store.sql.KeyLookup;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.PreparedBatch;
import org.jdbi.v3.core.statement.SqlStatement;

/**
 * Reads and writes the table of deferred messages. No statement uses the group's row in {@code
 * message_group}, which a running handler may have locked. Stateless and thread-safe.
 *
 * <p>A message can be processed only if its group has no earlier deferred message, that is, none
 * with a lower position. A redelivered message may be stored twice; the inbox then recognizes the
 * second copy as a duplicate.
 */
public final class DeferredMessages {

  private static final String OF_GROUP =
      """
       where consumer_group = :consumer_group and topic = :topic and message_group = :message_group
      """;

  /**
   * An SQL condition that is true if no deferred message of the group has a position below {@code
   * :deferred_position}. It uses {@code min}, which MariaDB evaluates before it locks any row. With
   * {@code not exists} over many rows, MariaDB may lock the group's row first.
   */
  public static final String NONE_AHEAD =
      """
      coalesce((select min(ahead.position) from deferred_message ahead
                 where ahead.consumer_group = :consumer_group and ahead.topic = :topic
                   and ahead.message_group = :message_group), :deferred_position) >= :deferred_position
      """;

  private static final String OF_COPY =
      OF_GROUP + "   and position = :position and message_id = :message_id";

  private static final String FIND_BY_KEY =
      "select 1 from deferred_message"
          + OF_GROUP
          + "   and source = :source and event_id = :event_id fetch first 1 row only";

  private static final String INSERT =
      """
      insert into deferred_message
             (consumer_group, topic, message_group, source, event_id, tag, message_keys, properties,
              body, body_size, message_id, delivery_attempt, born_at, received_at, due_at,
              queue_name, queue_offset)
      values (:consumer_group, :topic, :message_group, :source, :event_id, :tag, :message_keys,
              :properties, :body, :body_size, :message_id, :delivery_attempt, :born_at,
              current_timestamp - cast(:age as double precision) * interval '1' second,
              current_timestamp + cast(:retry_in as double precision) * interval '1' second,
              :queue_name, :queue_offset)
      """;

  private static final String FIRST_SIZES =
      "select position, body_size from deferred_message"
          + OF_GROUP
          + " order by position fetch first <limit> rows only";

  private static final String READ_UP_TO =
      "select deferred.*, current_timestamp as read_at from deferred_message deferred"
          + OF_GROUP
          + "   and position <= :position order by position";

  private static final String ERROR_OF_FIRST =
      """
      select (select last_error from attempt tried
               where tried.consumer_group = waiting.consumer_group
                 and tried.source = waiting.source and tried.event_id = waiting.event_id)
        from deferred_message waiting
      """
          + OF_GROUP
          + " order by position fetch first 1 row only";

  private static final String POSTPONE =
      """
      update deferred_message
         set due_at = current_timestamp + cast(:retry_in as double precision) * interval '1' second
      """
          + OF_COPY;

  private static final KeyLookup EXTENTS =
      new KeyLookup(
          """
          select message_group, count(*) as messages, max(position) as last_position
            from deferred_message
           where consumer_group = :consumer_group and topic = :topic and message_group in (<keys>)
           group by message_group
          """);

  /** With {@code group by}, PostgreSQL would read all rows of each group. */
  private static final KeyLookup FIRST_POSITIONS =
      new KeyLookup(
          """
          select message_group, min(position) as position
            from deferred_message
           where consumer_group = :consumer_group and topic = :topic and message_group in (<keys>)
           group by consumer_group, topic, message_group
          """,
          """
          select message_group, position
            from deferred_message
           where consumer_group = :consumer_group and topic = :topic and message_group = wanted_key
           order by position limit 1
          """);

  private static final String GROUPS =
      """
      select topic, message_group, count(*) as messages, sum(body_size) as bytes,
             min(received_at) as received_at, current_timestamp as read_at
        from deferred_message
       where consumer_group = :consumer_group
       group by topic, message_group
       order by min(received_at)
      """;

  /** A stored message, with the position and message id that identify its row. */
  public record Row(DeferredCopy copy, DeferredMessage message) {}

  /**
   * Appends messages to their groups, and returns the identifiers of the new rows in the same
   * order.
   */
  public List<DeferredCopy> add(
      Handle handle, String consumerGroup, List<DeferredMessage> messages) {
    SettledOffsets.recordAll(
        handle, consumerGroup, messages.stream().map(DeferredMessage::raw).toList());
    PreparedBatch batch = handle.prepareBatch(INSERT);
    for (DeferredMessage message : messages) {
      RawMessage raw = message.raw();

      Columns.bindKey(batch, consumerGroup, message.dedupKey())
          .bind("topic", raw.topic())
          .bind("message_group", raw.messageGroup())
          .bind("tag", raw.tag())
          .bind("message_keys", raw.keys())
          .bind("properties", Columns.properties(raw))
          .bind("body", raw.body())
          .bind("body_size", raw.body().length)
          .bind("message_id", raw.messageId())
          .bind("delivery_attempt", raw.deliveryAttempt())
          .bind("born_at", Timestamp.from(raw.bornAt()))
          .bindByType("queue_name", raw.queue().orElse(null), String.class)
          .bindByType(
              "queue_offset", raw.queueOffset().map(QueueOffset::offset).orElse(null), Long.class)
          .bind("age", seconds(message.age()))
          .bind("retry_in", seconds(message.retryIn()))
          .add();
    }
    List<Long> positions = batch.executePreparedBatch("position").mapTo(Long.class).list();
    return IntStream.range(0, messages.size())
        .mapToObj(i -> new DeferredCopy(positions.get(i), messages.get(i).raw().messageId()))
        .toList();
  }

  /**
   * Returns the first messages of a group in their order.
   *
   * @param maxBytes no further message is read once the bodies reach this total size
   */
  public List<Row> first(Handle handle, GroupKey key, int maxMessages, long maxBytes) {
    record Size(long position, int bytes) {}
    List<Size> sizes =
        Columns.bindGroup(handle.createQuery(FIRST_SIZES), key)
            .define("limit", maxMessages)
            .map((row, _) -> new Size(row.getLong("position"), row.getInt("body_size")))
            .list();
    int count = 0;
    for (long bytes = 0; count < sizes.size() && bytes < maxBytes; count++) {
      bytes += sizes.get(count).bytes();
    }
    return count == 0
        ? List.of()
        : Columns.bindGroup(handle.createQuery(READ_UP_TO), key)
            .bind("position", sizes.get(count - 1).position())
            .map((row, _) -> read(row))
            .list();
  }

  /** Returns the recorded error of a group's first deferred message. */
  public Optional<String> errorOfFirst(Handle handle, GroupKey key) {
    return Columns.bindGroup(handle.createQuery(ERROR_OF_FIRST), key)
        .mapTo(String.class)
        .findFirst();
  }

  /** How many deferred messages a group has, and the position of the last. */
  public record Extent(int messages, long lastPosition) {}

  /** Returns those of the given groups of one topic that have deferred messages, by name. */
  public Map<String, Extent> extents(Handle handle, List<GroupKey> keys) {
    return EXTENTS
        .ofGroups(handle, keys)
        .map((row, _) ->
            Map.entry(
                row.getString("message_group"),
                new Extent(row.getInt("messages"), row.getLong("last_position"))))
        .collectToMap(Map.Entry::getKey, Map.Entry::getValue);
  }

  /** Returns the first position of each of these groups that has deferred messages, by name. */
  public Map<String, Long> firstPositions(Handle handle, List<GroupKey> keys) {
    return FIRST_POSITIONS
        .ofGroups(handle, keys)
        .map((row, _) -> Map.entry(row.getString("message_group"), row.getLong("position")))
        .collectToMap(Map.Entry::getKey, Map.Entry::getValue);
  }

  public int count(Handle handle, GroupKey key) {
    return Columns.bindGroup(
            handle.createQuery("select count(*) from deferred_message" + OF_GROUP), key)
        .mapTo(Integer.class)
        .one();
  }

  public boolean contains(Handle handle, GroupKey key, DeferredCopy copy) {
    return bind(handle.createQuery("select 1 from deferred_message" + OF_COPY), key, copy)
        .mapTo(Integer.class)
        .findOne()
        .isPresent();
  }

  public boolean contains(Handle handle, GroupKey key, DedupKey dedupKey) {
    return Columns.bindGroup(handle.createQuery(FIND_BY_KEY), key)
        .bind("source", dedupKey.source())
        .bind("event_id", dedupKey.id())
        .mapTo(Integer.class)
        .findOne()
        .isPresent();
  }

  /** Deletes rows, in one round trip. */
  public void remove(Handle handle, List<Map.Entry<GroupKey, DeferredCopy>> rows) {
    if (!rows.isEmpty()) {
      PreparedBatch batch = handle.prepareBatch("delete from deferred_message" + OF_COPY);
      rows.forEach(row -> bind(batch, row.getKey(), row.getValue()).add());
      batch.execute();
    }
  }

  /** Records when the next attempt of a message is due. */
  public void postpone(Handle handle, GroupKey key, DeferredCopy copy, Duration retryIn) {
    bind(handle.createUpdate(POSTPONE), key, copy).bind("retry_in", seconds(retryIn)).execute();
  }

  /** Returns the groups that have deferred messages, longest waiting first. */
  public List<DeferredGroup> groups(Handle handle, String consumerGroup) {
    return handle
        .createQuery(GROUPS)
        .bind("consumer_group", consumerGroup)
        .map((row, _) ->
            new DeferredGroup(
                new GroupKey(consumerGroup, row.getString("topic"), row.getString("message_group")),
                row.getInt("messages"),
                row.getLong("bytes"),
                between(row, "received_at", "read_at")))
        .list();
  }

  private static Row read(ResultSet row) throws SQLException {
    String queue = row.getString("queue_name");
    RawMessage raw =
        HeldRow.raw(row)
            .fromQueue(queue)
            .withQueueOffset(
                Optional.ofNullable(row.getObject("queue_offset", Long.class))
                    .map(offset -> new QueueOffset(queue, offset)));
    return new Row(
        new DeferredCopy(row.getLong("position"), raw.messageId()),
        new DeferredMessage(
            raw,
            new DedupKey(row.getString("source"), row.getString("event_id")),
            between(row, "received_at", "read_at"),
            between(row, "read_at", "due_at")));
  }

  private static Duration between(ResultSet row, String start, String end) throws SQLException {
    Duration time =
        Duration.between(row.getTimestamp(start).toInstant(), row.getTimestamp(end).toInstant());
    return time.isNegative() ? Duration.ZERO : time;
  }

  private static double seconds(Duration duration) {
    return duration.toMillis() / 1000.0;
  }

  private static <S extends SqlStatement<S>> S bind(S statement, GroupKey key, DeferredCopy copy) {
    return Columns.bindGroup(statement, key)
        .bind("position", copy.position())
        .bind("message_id", copy.messageId());
  }
}
