package dev.lanekeeper.outbox;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.PreparedBatch;

/**
 * Marks outbox rows as sent after the broker has confirmed them. A relay marks the rows that it
 * sent even if another relay has taken over the topic in the meantime. Otherwise two competing
 * relays could resend the same rows forever. A group's last sent sequence number never decreases
 * (ops/adr/0006). Thread-safe.
 */
record SentRowMarker(String topic) {
  /**
   * The number is for PostgreSQL. Without statistics about the topic, it would pass over the
   * primary key for {@code outbox_key}, and read all rows of the topic. It prefers the index of
   * unsent rows.
   */
  private static final String MARK =
      """
      update outbox
         set sent_at = current_timestamp
       where topic = :topic
         and message_group = :message_group
         and sequence = :sequence
         and number = :number
         and sent_at is null
      """;

  private static final String BEGIN_GROUP =
      """
      insert into outbox_sent
        (topic, message_group, last_sequence)
      values
        (:topic, :message_group, 0)
      on conflict do nothing
      """;

  private static final String ADVANCE_GROUP =
      """
      update outbox_sent
         set last_sequence = :sequence
       where topic = :topic
         and message_group = :message_group
         and last_sequence < :sequence
      """;

  /** A fixed lock order prevents deadlocks between relays that mark the same rows. */
  private static final Comparator<OutboxRow> LOCK_ORDER =
      Comparator.comparing(OutboxRow::messageGroup).thenComparingLong(OutboxRow::sequence);

  /**
   * Marks rows in one transaction. Rows that are already marked stay unchanged.
   *
   * @param confirmed rows that follow their group's last sent sequence number without a gap
   */
  void mark(Handle handle, List<OutboxRow> confirmed) {
    if (confirmed.isEmpty()) {
      return;
    }
    List<OutboxRow> inOrder = confirmed.stream().sorted(LOCK_ORDER).toList();
    handle.useTransaction(transaction -> {
      PreparedBatch marks = transaction.prepareBatch(MARK);
      inOrder.forEach(row -> bind(marks, row).bind("number", row.number()).add());
      marks.execute();
      advance(transaction, inOrder);
    });
  }

  private void advance(Handle transaction, List<OutboxRow> confirmed) {
    Map<String, OutboxRow> last = new TreeMap<>();
    confirmed.forEach(
        row -> last.merge(row.messageGroup(), row, (a, b) -> a.sequence() > b.sequence() ? a : b));
    List<OutboxRow> newGroups = last.values().stream().filter(row -> row.lastSent() == 0).toList();
    if (!newGroups.isEmpty()) {
      PreparedBatch groups = transaction.prepareBatch(BEGIN_GROUP);
      newGroups.forEach(
          row -> groups.bind("topic", topic).bind("message_group", row.messageGroup()).add());
      groups.execute();
    }
    PreparedBatch advances = transaction.prepareBatch(ADVANCE_GROUP);
    last.values().forEach(row -> bind(advances, row).add());
    advances.execute();
  }

  private PreparedBatch bind(PreparedBatch batch, OutboxRow row) {
    return batch
        .bind("topic", topic)
        .bind("message_group", row.messageGroup())
        .bind("sequence", row.sequence());
  }
}
