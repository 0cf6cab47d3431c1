package dev.lanekeeper.core.store.queue;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.core.message.QueueOffset;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.store.sql.Column;
import dev.lanekeeper.core.store.sql.Dialect;
import dev.lanekeeper.core.store.sql.RowSet;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.PreparedBatch;

/**
 * Records the queue offsets of messages that have a committed result, so that workers can detect
 * commits that the database has lost. Thread-safe.
 *
 * <p>The offset of an applied message is stored in its inbox row. Every other transaction after
 * which a message is acknowledged must call {@link #record}, because an acknowledged offset without
 * a record is treated as a lost commit.
 */
public record SettledOffsets(String consumerGroup, String topic) {

  private static final String INSERT =
      """
      insert into settled_offset (consumer_group, topic, queue_name, queue_offset)
      values (:consumer_group, :topic, :queue_name, :queue_offset)
      on conflict do nothing
      """;

  private static final String SELECT =
      """
      select queue_name, queue_offset
        from settled_offset
       where consumer_group = :consumer_group and topic = :topic
      """;

  /**
   * Selects the offsets of the messages that were applied in a period. Uses the index that exists
   * for deleting expired inbox rows, because another index would slow down every insert.
   */
  private static final String SELECT_APPLIED =
      """
      select topic, queue_name, queue_offset
        from inbox force index (inbox_old)
       where consumer_group = :consumer_group and fate = 'applied'
         and settled_at >= :since and settled_at < :until
      """;

  private static final String SELECT_FIRST_APPLIED =
      """
      select settled_at
        from inbox force index (inbox_old)
       where consumer_group = :consumer_group and fate = 'applied'
       order by settled_at
       fetch first 1 row only
      """;

  private static final String SELECT_OF_MESSAGE =
      """
      select queue_offset
        from inbox
       where consumer_group = :consumer_group and source = :source and event_id = :event_id
         and message_id = :message_id and queue_name = :queue_name
      """;

  private static final String DELETE_BELOW =
      """
      delete from settled_offset
       where consumer_group = :consumer_group and topic = :topic
         and queue_name = :queue_name and queue_offset < :queue_offset
      """;

  private static final String DELETE_FROM =
      """
      delete from settled_offset
       where consumer_group = :consumer_group and topic = :topic and queue_name = :queue_name
         and queue_offset >= :queue_offset
      """;

  private static final int FETCH_SIZE = 10_000;

  private static final RowSet<Row> ROWS =
      new RowSet<>(
          "settled_offset",
          List.of(
              Column.text("consumer_group", row -> row.of().consumerGroup()),
                  Column.text("topic", row -> row.of().topic()),
              Column.text("queue_name", row -> row.offset().queue()),
                  Column.number("queue_offset", row -> row.offset().offset())),
          Map.of());

  private record Row(SettledOffsets of, QueueOffset offset) {}

  /**
   * Records the offset of a delivered message that this transaction stores or skips.
   *
   * @throws dev.lanekeeper.api.EnvironmentException if the database has lost commits
   */
  public static void record(Handle handle, String consumerGroup, RawMessage message) {
    recordAll(handle, consumerGroup, List.of(message));
  }

  /**
   * Records the offsets of several messages of one topic like {@link #record}, in one round trip.
   */
  public static void recordAll(Handle handle, String consumerGroup, List<RawMessage> messages) {
    List<QueueOffset> offsets =
        messages.stream()
            .flatMap(message -> message.queueOffset().stream())
            // A deferral and a batch can record the same offsets, and must not deadlock.
            .sorted(Comparator.comparing(QueueOffset::queue).thenComparingLong(QueueOffset::offset))
            .toList();
    if (offsets.isEmpty()) {
      return;
    }
    Optional<CommitGuard> guard = CommitGuard.of(handle);
    guard.ifPresent(present -> present.requireNoLoss(handle));
    new SettledOffsets(consumerGroup, messages.getFirst().topic()).add(handle, offsets);
    guard.ifPresent(present -> offsets.forEach(offset -> present.expectSettled(handle, offset)));
  }

  /** Adds rows to {@code settled_offset}, except those that exist. */
  public void add(Handle handle, List<QueueOffset> offsets) {
    Dialect dialect = Dialect.of(handle);
    if (dialect.bindsArrays()) {
      ROWS.insert(handle, dialect, offsets.stream().map(offset -> new Row(this, offset)).toList());
    } else {
      update(handle, INSERT, offsets);
    }
  }

  /** Deletes the rows of a queue that lie before an offset. */
  public void deleteBelow(Handle handle, QueueOffset offset) {
    update(handle, DELETE_BELOW, List.of(offset));
  }

  /** Deletes the rows of a queue from an offset on. */
  public void deleteFrom(Handle handle, QueueOffset offset) {
    update(handle, DELETE_FROM, List.of(offset));
  }

  /** Returns the rows of {@code settled_offset}. */
  public Set<QueueOffset> read(Handle handle) {
    return handle
        .createQuery(SELECT)
        .bind("consumer_group", consumerGroup)
        .bind("topic", topic)
        .map((row, _) -> new QueueOffset(row.getString("queue_name"), row.getLong("queue_offset")))
        .set();
  }

  /**
   * Calls {@code action} with the queue offset of each message that was applied in the given
   * period.
   */
  public void scanApplied(
      Handle handle, Instant since, Instant until, Consumer<QueueOffset> action) {
    handle
        .createQuery(SELECT_APPLIED)
        .bind("consumer_group", consumerGroup)
        .bind("since", Timestamp.from(since))
        .bind("until", Timestamp.from(until))
        .setFetchSize(FETCH_SIZE)
        .map((row, _) -> appliedOffset(row))
        .forEach(offset -> offset.ifPresent(action));
  }

  /** Returns the time of the consumer group's oldest inbox row of an applied message. */
  public Optional<Instant> firstAppliedAt(Handle handle) {
    return handle
        .createQuery(SELECT_FIRST_APPLIED)
        .bind("consumer_group", consumerGroup)
        .map((row, _) -> row.getTimestamp("settled_at").toInstant())
        .findOne();
  }

  /**
   * Filters by topic in Java. With this condition in SQL, the query planner could scan all index
   * entries of the topic instead of only the period. Old inbox rows have no queue.
   */
  private Optional<QueueOffset> appliedOffset(ResultSet row) throws SQLException {
    String queue = row.getString("queue_name");
    return topic.equals(row.getString("topic")) && queue != null && !queue.isEmpty()
        ? Optional.of(new QueueOffset(queue, row.getLong("queue_offset")))
        : Optional.empty();
  }

  /** Returns whether the inbox has a delivered message at the offset of this delivery. */
  public boolean isInInbox(Handle handle, DedupKey key, RawMessage message) {
    QueueOffset offset = message.queueOffset().orElseThrow();
    return handle
        .createQuery(SELECT_OF_MESSAGE)
        .bind("consumer_group", consumerGroup)
        .bind("source", key.source())
        .bind("event_id", key.id())
        .bind("message_id", message.messageId())
        .bind("queue_name", offset.queue())
        .mapTo(Long.class)
        .list()
        .contains(offset.offset());
  }

  private void update(Handle handle, String sql, List<QueueOffset> offsets) {
    try (PreparedBatch batch = handle.prepareBatch(sql)) {
      for (QueueOffset offset : offsets) {
        batch
            .bind("consumer_group", consumerGroup)
            .bind("topic", topic)
            .bind("queue_name", offset.queue())
            .bind("queue_offset", offset.offset())
            .add();
      }
      batch.execute();
    }
  }
}
