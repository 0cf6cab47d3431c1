package dev.lanekeeper.worker.verify;

import dev.lanekeeper.program.sort.SortedRows;
import dev.lanekeeper.worker.verify.Finding.Kind;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * The totals of comparing a producer's receipts file, which has one line per sent message, with the
 * database. Immutable.
 *
 * @param receipts the lines read, including those of messages that were sent again
 * @param sent the number of distinct dedup keys
 * @param appliedCorrectly the messages that were applied once, in order and unchanged
 * @param discrepancies the other messages by kind of discrepancy; a message may count under several
 */
public record VerificationTotals(
    long receipts, long sent, long appliedCorrectly, Map<Kind, Long> discrepancies) {
  public VerificationTotals {
    discrepancies = Map.copyOf(discrepancies);
  }

  /**
   * Returns whether every message was applied correctly, ignored or discarded. Returns false if no
   * message was sent, because that proves nothing.
   */
  public boolean isSuccessful() {
    return appliedCorrectly + of(Kind.EXPIRED) + of(Kind.DISCARDED) + of(Kind.IGNORED) == sent
        && sent > 0;
  }

  public long of(Kind kind) {
    return discrepancies.getOrDefault(kind, 0L);
  }

  static long bits(List<Finding> findings) {
    long bits = 0;
    for (Finding finding : findings) {
      bits |= 1L << finding.kind().ordinal();
    }
    return bits;
  }

  /**
   * Computes the totals from one row per receipt. A row has two {@code long} values for the hash of
   * the dedup key, and one for the bit set of discrepancies. The rows are sorted, so those of one
   * message are adjacent.
   */
  static VerificationTotals of(SortedRows rows) {
    Counter counter = new Counter();
    rows.forEach(counter::take);
    counter.endMessage();
    return new VerificationTotals(
        rows.size(), counter.sent, counter.correct, counter.discrepancies);
  }

  private static final class Counter {
    private final Map<Kind, Long> discrepancies = new EnumMap<>(Kind.class);
    private long[] message = new long[0];
    private long bits;
    private long sent;
    private long correct;

    void take(long[] row) {
      boolean same = message.length > 0 && message[0] == row[0] && message[1] == row[1];
      if (!same) {
        endMessage();
        message = row;
        bits = 0;
      }
      bits |= row[2];
    }

    void endMessage() {
      if (message.length == 0) {
        return;
      }
      sent++;
      if (bits == 0) {
        correct++;
      }
      long expired = 1L << Kind.EXPIRED.ordinal();
      if (bits != expired) {
        bits &= ~expired; // Another receipt of the message has a discrepancy.
      }
      for (Kind kind : Kind.values()) {
        if ((bits & 1L << kind.ordinal()) != 0) {
          discrepancies.merge(kind, 1L, Long::sum);
        }
      }
    }
  }
}
