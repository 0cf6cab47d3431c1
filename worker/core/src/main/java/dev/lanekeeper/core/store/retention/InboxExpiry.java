package dev.lanekeeper.core.store.retention;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.core.message.MessageKeys;
import dev.lanekeeper.core.store.Columns;
import dev.lanekeeper.core.store.DigestId;
import dev.lanekeeper.core.store.consumer.RecordedRules;
import dev.lanekeeper.core.store.consumer.Rule;
import dev.lanekeeper.core.store.inbox.Digests;
import dev.lanekeeper.core.store.inbox.EventDigest;
import dev.lanekeeper.core.store.sql.Dialect;
import dev.lanekeeper.core.store.sql.StatementSizes;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.Query;
import org.jdbi.v3.core.statement.SqlStatement;

/**
 * Replaces inbox rows with their digests, in the caller's transaction. No row of an event expires
 * in another way. Not thread-safe.
 */
final class InboxExpiry {
  /** Leaves out larger bodies, so that the rows of one statement fit into memory. */
  private static final String LOCK =
      """
      select <address> as address, source, event_id, topic, type, message_id, fingerprint,
             json_fingerprint, fate, settled_at, message_group, octet_length(body) > 4096 as is_large,
             case when octet_length(body) <= 4096 then body end as body
        from inbox
      """;

  private static final String FOR_UPDATE = " for update";

  private static final String READ_LARGE =
      """
      select topic, type, message_id, fingerprint, json_fingerprint, fate, settled_at, body,
             message_group
        from inbox
       where consumer_group = :consumer_group and source = :source and event_id = :event_id
      """;

  private record Row(String address, DedupKey key, EventDigest digest, boolean isLarge) {}

  private final Handle handle;
  private final Dialect dialect;
  private final String consumerGroup;

  InboxExpiry(Handle handle, String consumerGroup) {
    this.handle = handle;
    this.dialect = Dialect.of(handle);
    this.consumerGroup = consumerGroup;
  }

  /** Replaces the rows at these addresses that meet a further condition, and counts them. */
  int replaceAt(List<String> addresses, String condition, Map<String, ?> parameters) {
    String where = dialect.whereInboxAddresses() + condition;
    String lock = LOCK + " force index (primary)" + where + FOR_UPDATE;
    String delete = dialect.deleteByPrimaryKey("inbox") + where;
    List<Row> rows = new ArrayList<>();
    for (List<String> list : lists(addresses)) {
      rows.addAll(lock(bind(handle.createQuery(lock), parameters).bindList("addresses", list)));
    }
    addDigests(rows);
    int deleted = 0;
    for (List<String> list : lists(rows.stream().map(Row::address).toList())) {
      deleted +=
          bind(handle.createUpdate(delete), parameters).bindList("addresses", list).execute();
    }
    return deleted;
  }

  /** Returns the addresses of each statement. */
  private List<List<String>> lists(List<String> addresses) {
    int size = dialect.scansForSeveralAddresses() ? 1 : ExpiredRows.ROWS_PER_STATEMENT;
    return Chunks.split(addresses, size).stream().map(StatementSizes::padded).toList();
  }

  /** Replaces the row that a {@code where} clause selects by its key, if there is one. */
  void replace(String where, Map<String, ?> parameters) {
    List<Row> rows = lock(bind(handle.createQuery(LOCK + where + FOR_UPDATE), parameters));
    addDigests(rows);
    if (!rows.isEmpty()) {
      bind(handle.createUpdate("delete from inbox" + where), parameters).execute();
    }
  }

  private <S extends SqlStatement<S>> S bind(S statement, Map<String, ?> parameters) {
    return statement.bindMap(parameters).bind("consumer_group", consumerGroup);
  }

  /** Returns a query's rows. Their locks keep their addresses valid. */
  private List<Row> lock(Query query) {
    return query.define("address", dialect.inboxAddress()).map((row, _) -> read(row)).list();
  }

  private void addDigests(List<Row> rows) {
    if (!rows.isEmpty()) {
      new Digests().add(handle, DigestOwner.of(handle, consumerGroup).number(), digests(rows));
    }
  }

  private Row read(ResultSet row) throws SQLException {
    DedupKey key = new DedupKey(row.getString("source"), row.getString("event_id"));
    return new Row(
        row.getString("address"),
        key,
        EventDigest.ofInboxRow(DigestId.of(consumerGroup, key), row),
        row.getBoolean("is_large"));
  }

  /**
   * Returns a digest for each row. If keys are left in the producer's order, an id of several keys
   * gets a second one, because a hash cannot be searched for their permutations.
   */
  private List<EventDigest> digests(List<Row> rows) {
    boolean keepsKeyOrder =
        rows.stream().anyMatch(InboxExpiry::hasSeveralKeys)
            && new RecordedRules()
                .read(handle, consumerGroup)
                .get(Rule.KEY_ORDER)
                .equals(Rule.KEYS_AS_SENT);
    List<EventDigest> digests = new ArrayList<>();
    for (Row row : rows) {
      EventDigest digest = row.isLarge() ? withBody(row) : row.digest();
      digests.add(digest);
      if (keepsKeyOrder && hasSeveralKeys(row)) {
        digests.add(digest.withId(DigestId.ofAnyOrder(consumerGroup, row.key())));
      }
    }
    return digests;
  }

  private static boolean hasSeveralKeys(Row row) {
    return MessageKeys.split(row.key().id()).size() > 1;
  }

  private EventDigest withBody(Row large) {
    return Columns.bindKey(handle.createQuery(READ_LARGE), consumerGroup, large.key())
        .map((row, _) -> EventDigest.ofInboxRow(large.digest().id(), row))
        .one();
  }
}
