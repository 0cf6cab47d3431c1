package dev.lanekeeper.worker.store;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.api.Receipt;
import dev.lanekeeper.common.jdbc.IndexScans;
import dev.lanekeeper.common.jdbc.Rows;
import dev.lanekeeper.core.store.Columns;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.inbox.Digests;
import dev.lanekeeper.core.store.inbox.EventDigest;
import dev.lanekeeper.core.store.inbox.Fate;
import dev.lanekeeper.core.store.sql.Dialect;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.mapper.Nested;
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
   * The lookup query. {@code overtaken_sequence} compares a message with the one whose number is
   * lower by one, and is null unless that one was applied.
   */
  private static final String FIND =
      """
      select sent.number,
             known.fate, known.topic, known.message_group, known.sequence,
             known.fingerprint, known.settlement,
             held.status as held_status, held.why as held_reason,
             held.fingerprint as held_fingerprint, held.last_error as held_last_error,
             held.attempts as held_attempts, held.message_id as held_message_id,
             its_group.state, its_group.last_sequence,
             case when known.fate is null then exists (
               select 1 from deferred_message waiting
                 where waiting.consumer_group = :consumer_group and waiting.topic = :topic
                   and waiting.message_group = sent.message_group
                   and waiting.source = sent.source and waiting.event_id = sent.event_id)
             end as is_deferred,
             (select count(*) from %s) as applied_count,
             (select max(case when earlier.settlement > known.settlement then earlier.sequence else 0 end)
                from %s) as overtaken_sequence
        from (%s) sent
             %s
             %s
             %s
       order by sent.number, held.status desc, held.position
      """;

  private static final IndexLookup INBOX =
      new IndexLookup(
          "inbox", "inbox_by_event", "~.source = sent.source", "event_id", "sent.event_id");

  private static final IndexLookup HELD =
      new IndexLookup(
          "held_message",
          "held_message_by_key",
          "~.source = sent.source",
          "event_id",
          "sent.event_id");

  private static final IndexLookup GROUP =
      new IndexLookup("message_group", "primary", "~.topic = :topic", "name", "sent.message_group");

  /**
   * Compares a message with the closest applied one before a gap. As a subquery of {@link #FIND},
   * it would read the whole group on MariaDB, which uses no range that depends on an outer row.
   */
  private static final String FIND_OVERTAKEN =
      """
      select case when settlement > :settlement then sequence else 0 end as overtaken_sequence
        from inbox force index (inbox_by_sequence)
       where consumer_group = :consumer_group and topic = :topic and message_group = :message_group
         and sequence < :sequence and (fate = 'applied') is true
       order by sequence desc, settlement desc
       fetch first 1 row only
      """;

  /** A result of {@link #FIND}, with further columns of its inbox row. */
  private record Row(
      @Nested MessageRecord found,
      Optional<String> topic,
      long settlement,
      OptionalLong overtakenSequence) {}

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
    return IndexScans.call(
        jdbi,
        handle -> {
          Query query = handle.createQuery(statement(rows, Dialect.of(handle).bindsArrays()));
          for (int i = 0; i < receipts.size(); i++) {
            Receipt receipt = receipts.get(i);
            DedupKey key = keyOf.apply(receipt);
            query.bind("number" + i, i);
            query.bind("source" + i, key.source());
            query.bind("id" + i, key.id());
            query.bind("group" + i, receipt.messageGroup());
          }
          query.bind("consumer_group", consumerGroup).bind("topic", topic);
          return Rows.of(query, Row.class).list().stream()
              .map(row -> complete(handle, row))
              .toList();
        });
  }

  private static String statement(String rows, boolean isPostgres) {
    return String.format(
        Locale.ROOT,
        FIND,
        appliedAs("known.sequence").from("other", isPostgres),
        appliedAs("known.sequence - 1").from("earlier", isPostgres),
        rows,
        INBOX.leftJoin("known", isPostgres),
        HELD.leftJoin("held", isPostgres),
        GROUP.leftJoin("its_group", isPostgres));
  }

  /** {@code is true} keeps the condition from selecting the index of all applied messages. */
  private static IndexLookup appliedAs(String sequence) {
    return new IndexLookup(
        "inbox",
        "inbox_by_sequence",
        "~.topic = known.topic and ~.message_group = known.message_group and (~.fate = 'applied') is true",
        "sequence",
        sequence);
  }

  /** Checks the order of an applied message that follows a gap in the applied numbers. */
  private MessageRecord complete(Handle handle, Row row) {
    return row.found
        .inbox()
        .filter(it -> it.fate() == Fate.APPLIED && it.sequence() > 1)
        .filter(_ -> row.overtakenSequence.isEmpty() && row.settlement > 0)
        .map(entry -> {
          GroupKey group =
              new GroupKey(consumerGroup, row.topic.orElseThrow(), entry.messageGroup());
          return row.found.withOvertaken(
              Columns.bindGroup(handle.createQuery(FIND_OVERTAKEN), group)
                  .bind("sequence", entry.sequence())
                  .bind("settlement", row.settlement)
                  .mapTo(Long.class)
                  .findOne()
                  .orElse(0L));
        })
        .orElse(row.found);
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
