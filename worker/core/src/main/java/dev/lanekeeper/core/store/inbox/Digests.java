package dev.lanekeeper.core.store.inbox;

import static java.util.Objects.requireNonNull;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.core.store.DigestId;
import dev.lanekeeper.core.store.IncomingMessage;
import dev.lanekeeper.core.store.sql.Column;
import dev.lanekeeper.core.store.sql.Dialect;
import dev.lanekeeper.core.store.sql.RowSet;
import dev.lanekeeper.core.store.sql.StatementSizes;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.Query;

/**
 * The digests of the events whose inbox rows have expired. Stateless and thread-safe.
 *
 * <p>One transaction writes a digest and deletes its row. A transaction that applies a message must
 * therefore look for the digest <em>after</em> it has inserted the inbox row, and with a snapshot
 * from after that insert (worker/design.md, "Digests").
 */
public final class Digests {
  static final String COLUMNS =
      "id_high, id_low, fate_code, settled_minute, content_hash, json_hash, type_hash,"
          + " hashed_as_bytes";

  /** Looks up each id by itself, as {@code KeyLookup} does. */
  private static final String FROM_ARRAY =
      """
       from (select unnest(:id_highs::int8[]) as wanted_high) wanted,
            lateral (select * from inbox_digest where id_high = wanted_high offset 0) found
      """;

  private static final String DELETE =
      "delete from inbox_digest where id_high = :id_high and id_low = :id_low";

  private static final Column<DigestId> ID_HIGHS = Column.number("id_highs", DigestId::high);

  private record Owned(EventDigest digest, long ownerNumber) {}

  private static final RowSet<Owned> ROWS =
      new RowSet<>(
          "inbox_digest",
          Stream.concat(
                  EventDigest.COLUMNS.stream().map(column -> column.within(Owned::digest)),
                  Stream.of(Column.number("owner_number", Owned::ownerNumber)))
              .toList(),
          Map.of());

  /** Returns the digests of dedup keys. */
  public Map<DedupKey, EventDigest> find(Handle handle, String consumerGroup, List<DedupKey> keys) {
    Map<DigestId, DedupKey> byId = new HashMap<>();
    keys.forEach(key -> byId.put(DigestId.of(consumerGroup, key), key));
    Map<DedupKey, EventDigest> found = new HashMap<>();
    findAll(handle, List.copyOf(byId.keySet()))
        .forEach((id, digest) -> found.put(requireNonNull(byId.get(id)), digest));
    return found;
  }

  /** Returns the digests with these ids. Runs no query for an empty list. */
  Map<DigestId, EventDigest> findAll(Handle handle, List<DigestId> ids) {
    Map<DigestId, EventDigest> found = new HashMap<>();
    if (!ids.isEmpty()) {
      bind(handle.createQuery("select " + COLUMNS + fromCandidates(handle)), handle, ids)
          .map((row, _) -> EventDigest.read(row))
          .forEach(digest -> found.put(digest.id(), digest));
      found.keySet().retainAll(new HashSet<>(ids));
    }
    return found;
  }

  /** Returns whether one of the messages has a digest. */
  public boolean hasAny(Handle handle, List<IncomingMessage> messages) {
    return !findAll(handle, messages.stream().map(IncomingMessage::digestId).toList()).isEmpty();
  }

  /** Returns the end of a query for the digests that have the first half of one of the ids. */
  static String fromCandidates(Handle handle) {
    return Dialect.of(handle).bindsArrays()
        ? FROM_ARRAY
        : " from inbox_digest force index (primary) where id_high in (<id_highs>)";
  }

  /** Binds the ids of {@link #fromCandidates}. */
  static Query bind(Query query, Handle handle, List<DigestId> ids) {
    return Dialect.of(handle).bindsArrays()
        ? query.bind("id_highs", ID_HIGHS.array(ids))
        : query.bindList(
            "id_highs", StatementSizes.padded(ids.stream().map(DigestId::high).toList()));
  }

  /** Writes digests in the order of the index. One that exists stays as it is. */
  public void add(Handle handle, long ownerNumber, Collection<EventDigest> digests) {
    Dialect dialect = Dialect.of(handle);
    List<Owned> rows =
        digests.stream()
            .sorted(Comparator.comparingLong(digest -> digest.id().high()))
            .map(digest -> new Owned(digest, ownerNumber))
            .toList();
    ROWS.insert(handle, dialect, rows)
        .rest()
        .forEach(row -> ROWS.insert(handle, dialect, List.of(row)));
  }

  void delete(Handle handle, DigestId id) {
    handle.createUpdate(DELETE).bind("id_high", id.high()).bind("id_low", id.low()).execute();
  }
}
