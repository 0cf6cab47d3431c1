package dev.lanekeeper.producer.check;

import dev.lanekeeper.ledger.FileRecord;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Assigns sequence numbers: a record's explicit one, or else its position among the records of its
 * order. The same input always gives the same numbers. Not thread-safe.
 */
public final class Sequencer {
  private final Map<String, Long> counts;

  /**
   * @param confirmed the last sequence number of each order in earlier runs
   */
  Sequencer(Map<String, Long> confirmed) {
    this.counts = new HashMap<>(confirmed);
  }

  /**
   * Creates a sequencer that continues after the last sequence numbers of earlier runs. These
   * numbers are part of the reading rules of each input file, and are the same for all files.
   */
  static Sequencer of(List<CheckedFile> files) {
    return new Sequencer(
        files.stream()
            .findFirst()
            .map(file -> file.file().rules().earlierSequences())
            .orElse(Map.of()));
  }

  /** Returns the sequence number for the order's next unnumbered record. */
  long nextOf(String orderId) {
    return counts.getOrDefault(orderId, 0L) + 1;
  }

  public long sequenceOf(FileRecord record) {
    return record.sequence().isPresent()
        ? record.sequence().getAsLong()
        : counts.merge(record.messageGroup(), 1L, Long::sum);
  }
}
