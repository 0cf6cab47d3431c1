package dev.lanekeeper.worker.operate.outbox;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.api.Fingerprint;
import dev.lanekeeper.worker.operate.outbox.LostEvents.Finding;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Matches the messages of a topic with the rows of its outbox, by id and body. Their numbers can
 * differ, because a repeated event follows the lost ones. Not thread-safe.
 */
final class RepeatedEvents {
  private final Map<DedupKey, Fingerprint> rows = new HashMap<>();
  private final Set<Finding> findings = new HashSet<>();

  /** Adds a row. All rows must be added before the first message. */
  void addRow(OutboxEvent row) {
    rows.put(row.key(), row.bodyHash());
  }

  void addMessage(OutboxEvent message) {
    // A row has the replacement key if 'outbox resync' has moved it after it was sent.
    if (!message.bodyHash().equals(rows.get(message.key()))
        && !rows.containsKey(message.replacementKey())) {
      findings.add(new Finding(message, rows.containsKey(message.key())));
    }
  }

  /** Returns the messages without a matching row, by group and sequence number. */
  List<Finding> findings() {
    return findings.stream()
        .sorted(
            Comparator.comparing((Finding finding) -> finding.event().messageGroup())
                .thenComparingLong(finding -> finding.event().sequence()))
        .toList();
  }
}
