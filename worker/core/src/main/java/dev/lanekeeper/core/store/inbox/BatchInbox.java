package dev.lanekeeper.core.store.inbox;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.core.store.IncomingMessage;
import dev.lanekeeper.core.store.sql.Dialect;
import dev.lanekeeper.core.store.sql.RowSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/**
 * Writes the inbox rows of a batch, and finds its known messages without a rollback. Thread-safe.
 */
public final class BatchInbox {
  private final Inbox inbox = new Inbox();
  private final Dialect dialect;

  /**
   * Whether the last batch had known messages. Looking first is then cheaper than a failing insert.
   */
  private volatile boolean expectsKnown;

  public BatchInbox(Dialect dialect) {
    this.dialect = dialect;
  }

  /**
   * Records the first message with each dedup key as applied, unless the key has a row or a digest.
   *
   * @return the known messages; empty if another transaction has changed them meanwhile, or if a
   *     row was written beside a digest. The caller must then roll back
   */
  public Optional<Map<DedupKey, KnownMessage>> addMissing(
      Handle handle, List<IncomingMessage> messages) {
    Map<DedupKey, IncomingMessage> missing = new LinkedHashMap<>();
    messages.forEach(message -> missing.putIfAbsent(message.dedupKey(), message));
    List<IncomingMessage> distinct = List.copyOf(missing.values());
    Optional<RowSet.Inserted<IncomingMessage>> inserted =
        expectsKnown
            ? Optional.of(new RowSet.Inserted<>(0, distinct))
            : inbox.applyAll(handle, dialect, distinct);
    if (inserted.isEmpty()) {
      expectsKnown = true;
      return Optional.empty();
    }
    RowSet.Inserted<IncomingMessage> first = inserted.get();
    if (first.count() == missing.size()) {
      return Optional.of(Map.of());
    }
    Map<DedupKey, KnownMessage> known = inbox.findAll(handle, distinct);
    expectsKnown = !known.isEmpty();
    missing.keySet().removeAll(known.keySet());
    List<IncomingMessage> rest =
        first.rest().stream().filter(it -> missing.containsKey(it.dedupKey())).toList();
    return inbox
        .applyAll(handle, dialect, rest)
        .filter(second -> first.count() + second.count() == missing.size())
        .map(_ -> known);
  }
}
