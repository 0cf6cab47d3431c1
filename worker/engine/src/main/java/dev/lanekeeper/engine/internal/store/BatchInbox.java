package dev.lanekeeper.engine.internal.store;

import dev.lanekeeper.api.DedupKey;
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
   * Records the first message with each dedup key as applied, unless the key has a row.
   *
   * @return the rows that existed; empty if another transaction has changed them meanwhile, in
   *     which case the caller must roll back
   */
  public Optional<Map<DedupKey, KnownMessage>> addMissing(
      Handle handle, List<IncomingMessage> messages) {
    Map<DedupKey, IncomingMessage> missing = new LinkedHashMap<>();
    messages.forEach(message -> missing.putIfAbsent(message.message().dedupKey(), message));
    int inserted =
        expectsKnown ? 0 : inbox.applyAll(handle, dialect, List.copyOf(missing.values()));
    if (inserted == missing.size()) {
      return Optional.of(Map.of());
    }
    Map<DedupKey, KnownMessage> known = inbox.findAll(handle, List.copyOf(missing.values()));
    expectsKnown = !known.isEmpty();
    missing.keySet().removeAll(known.keySet());
    if (inserted == 0) {
      inserted = inbox.applyAll(handle, dialect, List.copyOf(missing.values()));
    }
    return inserted == missing.size() ? Optional.of(known) : Optional.empty();
  }
}
