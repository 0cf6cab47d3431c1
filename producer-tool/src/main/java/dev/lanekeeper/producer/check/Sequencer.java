package dev.lanekeeper.producer.check;

import dev.lanekeeper.ledger.FileRecord;
import dev.lanekeeper.producer.read.EarlierRuns;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Assigns sequence numbers: a record's explicit one, or else its position among the records of its
 * order. The same input always gives the same numbers. Not thread-safe.
 */
public final class Sequencer {
  private final Map<String, Long> counts = new HashMap<>();
  private final Map<String, Overlap> overlaps = new HashMap<>();
  private final EarlierRuns earlier;

  Sequencer(EarlierRuns earlier) {
    this.earlier = earlier;
  }

  /**
   * Creates a sequencer that continues after the last sequence numbers of earlier runs. These
   * numbers are part of the reading rules of each input file, and are the same for all files.
   */
  static Sequencer of(List<CheckedFile> files) {
    return new Sequencer(
        files.stream()
            .findFirst()
            .map(file -> file.file().rules().earlier())
            .orElse(EarlierRuns.NONE));
  }

  /** Returns the sequence number for the order's next unnumbered record. */
  long nextOf(String orderId) {
    return earlier.lastSequence(orderId) + counts.getOrDefault(orderId, 0L) + 1;
  }

  /**
   * Returns the message of an earlier run that the record repeats. Call this once for each record,
   * and {@link #sequenceOf} only if the result is empty.
   */
  Optional<Overlap.Match> findRepeated(FileRecord record) {
    List<EarlierRuns.Sent> sent = earlier.of(record.messageGroup());
    if (sent.isEmpty() || record.sequence().isPresent()) {
      return Optional.empty();
    }
    return overlaps
        .computeIfAbsent(record.messageGroup(), _ -> new Overlap(sent))
        .match(record)
        .filter(match -> match.isCertain() || !earlier.sendsPossibleRepeats());
  }

  public long sequenceOf(FileRecord record) {
    return record.sequence().isPresent()
        ? record.sequence().getAsLong()
        : earlier.lastSequence(record.messageGroup())
            + counts.merge(record.messageGroup(), 1L, Long::sum);
  }
}
