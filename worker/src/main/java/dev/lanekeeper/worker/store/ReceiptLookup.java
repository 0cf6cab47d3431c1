package dev.lanekeeper.worker.store;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.api.Receipt;
import dev.lanekeeper.common.jdbc.Rows;
import dev.lanekeeper.core.store.inbox.Digests;
import dev.lanekeeper.core.store.inbox.EventDigest;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.statement.Query;

/**
 * Looks up the database rows for many receipts (the producer's records of sent messages). Uses a
 * single statement, so that a message that moves between tables is seen in exactly one. Takes no
 * locks. Thread-safe.
 */
public record ReceiptLookup(Jdbi jdbi, String consumerGroup, String topic) {
  /**
   * The first row of the derived table that passes the receipts to the query. H2 needs the casts in
   * this row to infer the column types.
   */
  private static final String FIRST_ROW =
      "select cast(:number0 as integer) as number, cast(:source0 as varchar) as source,"
          + " cast(:id0 as varchar) as event_id, cast(:group0 as varchar) as message_group";

  /**
   * The lookup query. To detect messages that were applied out of order, it computes the column
   * "previous": the closest lower sequence number that was applied in the message's group. It first
   * tries the sequence number minus one, which is the usual case and a direct index lookup. The
   * column is in a derived table, because MySQL would otherwise evaluate it repeatedly.
   */
  private static final String FIND =
      """
      select found.*,
             (select max(earlier.sequence)
                from inbox earlier
               where earlier.consumer_group = :consumer_group
                 and earlier.topic = found.topic
                 and earlier.message_group = found.message_group
                 and earlier.sequence = found.previous
                 and earlier.fate = 'applied'
                 and earlier.settlement > found.settlement) as overtaken_sequence
        from (select sent.number,
                     known.fate, known.topic, known.message_group, known.sequence,
                     known.fingerprint, known.settlement,
                     held.status as held_status, held.why as held_reason,
                     held.fingerprint as held_fingerprint, held.last_error as held_last_error,
                     held.attempts as held_attempts, held.message_id as held_message_id,
                     held.position,
                     its_group.state, its_group.last_sequence,
                     case when known.fate is null then exists (
                       select 1 from deferred_message waiting
                         where waiting.consumer_group = :consumer_group and waiting.topic = :topic
                           and waiting.message_group = sent.message_group
                           and waiting.source = sent.source and waiting.event_id = sent.event_id)
                     end as is_deferred,
                     (select count(*)
                        from inbox other
                       where other.consumer_group = known.consumer_group
                         and other.topic = known.topic
                         and other.message_group = known.message_group
                         and other.sequence = known.sequence
                         and other.fate = 'applied') as applied_count,
                     coalesce(
                       (select max(direct.sequence)
                          from inbox direct
                         where direct.consumer_group = known.consumer_group
                           and direct.topic = known.topic
                           and direct.message_group = known.message_group
                           and direct.sequence = known.sequence - 1
                           and direct.fate = 'applied'),
                       (select max(closest.sequence)
                          from inbox closest
                         where closest.consumer_group = known.consumer_group
                           and closest.topic = known.topic
                           and closest.message_group = known.message_group
                           and closest.sequence < known.sequence
                           and closest.fate = 'applied')) as previous
                from (%s) sent
                left join inbox known
                  on known.consumer_group = :consumer_group
                 and known.source = sent.source
                 and known.event_id = sent.event_id
                left join held_message held
                  on held.consumer_group = :consumer_group
                 and held.source = sent.source
                 and held.event_id = sent.event_id
                left join message_group its_group
                  on its_group.consumer_group = :consumer_group
                 and its_group.topic = :topic
                 and its_group.name = sent.message_group) found
       order by number, held_status desc, position
      """;

  /**
   * Returns the lookup results in the order of the receipts. A receipt has one result, or several
   * if several held messages or dead letters share its dedup key.
   *
   * @param keyOf returns the dedup key under which to look for the message of a receipt
   */
  public List<MessageRecord> find(List<Receipt> receipts, Function<Receipt, DedupKey> keyOf) {
    String rows =
        IntStream.range(0, receipts.size())
            .mapToObj(i ->
                i == 0
                    ? FIRST_ROW
                    : String.format(
                        Locale.ROOT, "select :number%1$d, :source%1$d, :id%1$d, :group%1$d", i))
            .collect(Collectors.joining(" union all "));
    return jdbi.withHandle(handle -> {
      Query query = handle.createQuery(String.format(Locale.ROOT, FIND, rows));
      for (int i = 0; i < receipts.size(); i++) {
        Receipt receipt = receipts.get(i);
        DedupKey key = keyOf.apply(receipt);
        query.bind("number" + i, i);
        query.bind("source" + i, key.source());
        query.bind("id" + i, key.id());
        query.bind("group" + i, receipt.messageGroup());
      }
      query.bind("consumer_group", consumerGroup).bind("topic", topic);
      return Rows.of(query, MessageRecord.class).list();
    });
  }

  /**
   * Returns the digests of dedup keys. Call it after {@link #find}, so that a message whose row
   * expires meanwhile is not missed.
   */
  public Map<DedupKey, EventDigest> findDigests(List<DedupKey> keys) {
    return keys.isEmpty()
        ? Map.of()
        : jdbi.withHandle(handle -> new Digests().find(handle, consumerGroup, keys));
  }
}
