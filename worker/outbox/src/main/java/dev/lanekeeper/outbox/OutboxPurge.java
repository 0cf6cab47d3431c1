package dev.lanekeeper.outbox;

import dev.lanekeeper.common.jdbc.IndexScans;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.PreparedBatch;

/**
 * Deletes sent outbox rows in small chunks once their retention has expired by the database's
 * clock. It keeps each group's last sent sequence number. A separate query selects the rows,
 * because H2 2.5 deleted one row too many when the row limit was in a subquery of the delete.
 * Thread-safe.
 */
record OutboxPurge(String topic, Duration retention) {

  /** The maximum number of rows per chunk. The value has not been tuned by measurement. */
  static final int CHUNK_SIZE = 500;

  private static final String NOW =
      """
      select current_timestamp
      """;

  private static final String FIND =
      """
      select message_group, sequence
        from outbox force index (outbox_by_state)
       where topic = :topic
         and sent_at < :before
       order by sent_at
       fetch first :batch rows only
      """;

  private static final String DELETE =
      """
      delete from outbox
       where topic = :topic
         and message_group = :message_group
         and sequence = :sequence
         and (sent_at < :before) is true
      """;

  private record Key(String messageGroup, long sequence) {}

  /** Removes one chunk; returns its size. */
  int purge(Handle handle) {
    return IndexScans.call(
        handle,
        transaction -> {
          Instant now = transaction.createQuery(NOW).mapTo(Instant.class).one();
          Timestamp before = Timestamp.from(now.minus(retention));
          List<Key> expired = find(transaction, before);
          if (expired.isEmpty()) {
            return 0;
          }
          PreparedBatch batch = transaction.prepareBatch(DELETE);
          expired.forEach(key ->
              batch
                  .bind("topic", topic)
                  .bind("message_group", key.messageGroup())
                  .bind("sequence", key.sequence())
                  .bind("before", before)
                  .add());
          return Arrays.stream(batch.execute()).sum();
        });
  }

  private List<Key> find(Handle transaction, Timestamp before) {
    return transaction
        .createQuery(FIND)
        .bind("topic", topic)
        .bind("before", before)
        .bind("batch", CHUNK_SIZE)
        .map((row, _) -> new Key(row.getString("message_group"), row.getLong("sequence")))
        .list();
  }
}
