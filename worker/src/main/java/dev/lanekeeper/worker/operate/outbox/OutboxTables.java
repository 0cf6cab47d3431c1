package dev.lanekeeper.worker.operate.outbox;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.api.Fingerprint;
import dev.lanekeeper.common.jdbc.Rows;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.Update;

/** The statements that read and change one topic's outbox after a restore. Immutable. */
public record OutboxTables(String topic) {
  private static final String ACTIVE_RELAY =
      """
      select holder
        from outbox_relay
       where topic = :topic
         and held_until > current_timestamp
      """;

  private static final String UNCOUNTED_GROUP =
      """
      select used.message_group
        from (select message_group from outbox where topic = :topic
              union
              select message_group from outbox_sent where topic = :topic) used
       where not exists (select 1
                           from outbox_group counter
                          where counter.topic = :topic
                            and counter.message_group = used.message_group)
       fetch first 1 rows only
      """;

  private static final String COUNTERS =
      """
      select message_group, last_sequence
        from outbox_group
       where topic = :topic
      """;

  private static final String RECENT_ROWS =
      """
      select message_group, sequence, source, event_id, body, sent_at
        from outbox
       where topic = :topic
         and (sent_at is null or sent_at >= :since)
      """;

  private static final String ROW =
      """
      select message_group, sequence, source, event_id, body
        from outbox
       where topic = :topic
         and message_group = :message_group
         and sequence = :sequence
      """;

  private static final String BEGIN_COUNTER =
      """
      insert into outbox_group (topic, message_group, last_sequence)
      values (:topic, :message_group, 0)
      on conflict do nothing
      """;

  private static final String SET_COUNTER =
      """
      update outbox_group
         set last_sequence = :last_sequence
       where topic = :topic
         and message_group = :message_group
         and last_sequence = :expected
      """;

  private static final String MOVE =
      """
      update outbox
         set sequence = :new_sequence, event_id = :event_id, sent_at = null
       where topic = :topic
         and message_group = :message_group
         and sequence = :sequence
      """;

  private static final String MARK_SENT =
      """
      update outbox
         set sent_at = current_timestamp
       where topic = :topic
         and message_group = :message_group
         and sequence <= :last_sequence
         and sent_at is null
      """;

  private static final String BEGIN_SENT =
      """
      insert into outbox_sent (topic, message_group, last_sequence)
      values (:topic, :message_group, 0)
      on conflict do nothing
      """;

  private static final String SET_SENT =
      """
      update outbox_sent
         set last_sequence = :last_sequence
       where topic = :topic
         and message_group = :message_group
      """;

  /** The JDBC fetch size is small because bodies may be large. */
  private static final int FETCH_SIZE = 16;

  private record Counter(String messageGroup, long lastSequence) {}

  /** Returns the process that holds the relay's claim. */
  public Optional<String> activeRelay(Handle handle) {
    return handle.createQuery(ACTIVE_RELAY).bind("topic", topic).mapTo(String.class).findOne();
  }

  /** Returns a group that the application numbers itself. */
  public Optional<String> uncountedGroup(Handle handle) {
    return handle.createQuery(UNCOUNTED_GROUP).bind("topic", topic).mapTo(String.class).findOne();
  }

  /** Returns the last number that each group has given out. */
  public Map<String, Long> counters(Handle handle) {
    return Rows.of(handle.createQuery(COUNTERS).bind("topic", topic), Counter.class)
        .collectToMap(Counter::messageGroup, Counter::lastSequence);
  }

  /** Passes on each row that is unsent or was sent since a time, and whether it was sent. */
  public void readRecent(
      Handle transaction, Instant since, BiConsumer<OutboxEvent, Boolean> receiver) {
    transaction
        .createQuery(RECENT_ROWS)
        .setFetchSize(FETCH_SIZE)
        .bind("topic", topic)
        .bind("since", Timestamp.from(since))
        .map((row, _) -> Map.entry(event(row), row.getTimestamp("sent_at") != null))
        .forEach(row -> receiver.accept(row.getKey(), row.getValue()));
  }

  /** Returns whether a row has the number, id and body of an event. */
  public boolean has(Handle handle, OutboxEvent event) {
    return handle
        .createQuery(ROW)
        .bind("topic", topic)
        .bind("message_group", event.messageGroup())
        .bind("sequence", event.sequence())
        .map((row, _) -> event(row))
        .list()
        .contains(event);
  }

  private static OutboxEvent event(ResultSet row) throws SQLException {
    return new OutboxEvent(
        row.getString("message_group"),
        row.getLong("sequence"),
        new DedupKey(row.getString("source"), row.getString("event_id")),
        Fingerprint.of(null, row.getBytes("body")));
  }

  /**
   * Locks a group and sets its counter. Returns false if the counter has another value than
   * expected.
   */
  public boolean setCounter(Handle transaction, String group, long expected, long lastSequence) {
    update(transaction, BEGIN_COUNTER, group).execute();
    return update(transaction, SET_COUNTER, group)
            .bind("expected", expected)
            .bind("last_sequence", lastSequence)
            .execute()
        == 1;
  }

  /** Gives a row its new number and id, and marks it as unsent. */
  public void move(Handle transaction, String group, GroupComparison.Move move) {
    update(transaction, MOVE, group)
        .bind("sequence", move.from())
        .bind("new_sequence", move.to())
        .bind("event_id", move.key().id())
        .execute();
  }

  /** Makes the relay continue a group after the given number. */
  public void setSent(Handle transaction, String group, long lastSequence) {
    update(transaction, MARK_SENT, group).bind("last_sequence", lastSequence).execute();
    update(transaction, BEGIN_SENT, group).execute();
    update(transaction, SET_SENT, group).bind("last_sequence", lastSequence).execute();
  }

  private Update update(Handle handle, String sql, String group) {
    return handle.createUpdate(sql).bind("topic", topic).bind("message_group", group);
  }
}
