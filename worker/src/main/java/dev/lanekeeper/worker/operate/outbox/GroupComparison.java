package dev.lanekeeper.worker.operate.outbox;

import dev.lanekeeper.api.DedupKey;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * Compares the outbox rows of one message group with its messages in the topic. A message is
 * <em>forgotten</em> if the outbox has no row for it, because the restore has removed that row. Not
 * thread-safe.
 */
final class GroupComparison {
  private final NavigableMap<Long, OutboxEvent> rows = new TreeMap<>();
  private final Map<DedupKey, OutboxEvent> rowsByKey = new HashMap<>();

  // Sets of the rows' sequence numbers.
  private final Set<Long> sent = new HashSet<>();
  private final Set<Long> colliding = new HashSet<>();
  private final Set<Long> repeatingForgotten = new HashSet<>();

  private long lastForgotten;

  /** A row's new number and key. */
  record Move(long from, long to, DedupKey key, boolean wasSent) {}

  /** Adds a row. All rows must be added before the first message. */
  void addRow(OutboxEvent row, boolean isSent) {
    rows.put(row.sequence(), row);
    rowsByKey.put(row.key(), row);
    if (isSent) {
      sent.add(row.sequence());
    }
  }

  void addMessage(OutboxEvent message) {
    if (message.equals(rows.get(message.sequence()))) {
      sent.add(message.sequence());
      return;
    }
    if (rowsByKey.containsKey(message.replacementKey())) {
      return; // An earlier run has moved this message's row.
    }
    lastForgotten = Math.max(lastForgotten, message.sequence());
    if (rows.containsKey(message.sequence())) {
      colliding.add(message.sequence());
    }
    OutboxEvent sameKey = rowsByKey.get(message.key());
    if (sameKey != null && sameKey.bodyHash().equals(message.bodyHash())) {
      repeatingForgotten.add(sameKey.sequence());
    }
  }

  /** Returns the highest number of a forgotten message, or 0. */
  long lastForgotten() {
    return lastForgotten;
  }

  /**
   * Returns the moves that put all new rows behind the forgotten messages, highest number first, so
   * that each target is free.
   */
  List<Move> moves() {
    return rows.headMap(lastForgotten, true).keySet().stream()
        .filter(sequence -> colliding.contains(sequence) || !sent.contains(sequence))
        .findFirst()
        .map(first ->
            rows.tailMap(first, true).descendingMap().values().stream()
                .map(row -> move(row, lastForgotten + 1 - first))
                .toList())
        .orElse(List.of());
  }

  private Move move(OutboxEvent row, long distance) {
    long sequence = row.sequence();
    // A consumer would drop a sent event as a duplicate of the copy that it holds. An id that
    // equals
    // the sequence number, as in sql/README.md, belongs to the forgotten message too.
    boolean needsNewKey =
        !repeatingForgotten.contains(sequence)
            && (sent.contains(sequence) || row.key().id().equals(Long.toString(sequence)));
    return new Move(
        sequence,
        sequence + distance,
        needsNewKey ? row.replacementKey() : row.key(),
        sent.contains(sequence));
  }
}
