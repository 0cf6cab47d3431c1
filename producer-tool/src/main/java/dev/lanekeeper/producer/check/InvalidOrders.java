package dev.lanekeeper.producer.check;

import dev.lanekeeper.ledger.Position;
import dev.lanekeeper.program.sort.SortedRows;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The orders with invalid records. Determines how much of each order can be sent without a gap in
 * its sequence numbers. A record is sent only if it precedes the order's first error both by file
 * position and by sequence number, because an invalid record's sequence number may itself be wrong.
 * Immutable.
 *
 * @param orders the first error by order id
 */
public record InvalidOrders(Map<String, FirstError> orders) {
  public InvalidOrders {
    orders = Map.copyOf(orders);
  }

  /**
   * The point from which an order is invalid. Immutable.
   *
   * @param file the index of the file with the first invalid record
   * @param position the position of that record
   * @param sequence the lowest sequence of any invalid record; {@code Long.MAX_VALUE} if none is
   *     readable
   */
  public record FirstError(int file, Position position, long sequence) {
    private static final Comparator<FirstError> BY_POSITION =
        Comparator.comparingInt(FirstError::file)
            .thenComparingLong(error -> error.position.line())
            .thenComparingLong(error -> error.position.record().orElse(-1));

    /**
     * Merges two errors of one order, keeping the earlier position and the lower sequence number.
     */
    FirstError merge(FirstError other) {
      FirstError first = BY_POSITION.compare(this, other) <= 0 ? this : other;
      return new FirstError(first.file, first.position, Math.min(sequence, other.sequence));
    }

    /** Returns whether this error follows a record both in the files and by sequence. */
    private boolean follows(int recordFile, Position recordPosition, long recordSequence) {
      return recordSequence < sequence
          && BY_POSITION.compare(new FirstError(recordFile, recordPosition, recordSequence), this)
              < 0;
    }
  }

  /**
   * Returns the records to skip. Each order is sent up to its first error or its first missing
   * sequence number, whichever comes first. Reads the files again.
   */
  SkippedOrders skippedOrders(List<CheckedFile> files) {
    if (orders.isEmpty()) {
      return SkippedOrders.NONE;
    }
    List<String> names = List.copyOf(orders.keySet());
    Map<String, Integer> numbers = new HashMap<>();
    names.forEach(name -> numbers.put(name, numbers.size()));
    long[] next = new long[names.size()];
    Sequencer sequencer = Sequencer.of(files);
    Arrays.setAll(next, order -> sequencer.nextOf(names.get(order)));
    try (SortedRows beforeError = new SortedRows(2)) {
      collect(files, numbers, beforeError);
      beforeError.forEach(row -> {
        if (row[1] == next[(int) row[0]]) {
          next[(int) row[0]]++;
        }
      });
    }
    Map<String, Long> from = new HashMap<>();
    names.forEach(name -> from.put(name, next[from.size()]));
    return new SkippedOrders(from);
  }

  private void collect(
      List<CheckedFile> files, Map<String, Integer> numbers, SortedRows beforeError) {
    Map<String, Long> noCutoffs = new HashMap<>();
    numbers.keySet().forEach(name -> noCutoffs.put(name, Long.MAX_VALUE));
    SkippedOrders onlyInvalidRecords = new SkippedOrders(noCutoffs);
    Sequencer sequencer = Sequencer.of(files);
    for (int i = 0; i < files.size(); i++) {
      int file = i;
      CheckedRecords.forEach(
          files.get(i).without(onlyInvalidRecords),
          sequencer,
          (position, record, sequence) -> {
            FirstError error = orders.get(record.messageGroup());
            if (error != null && error.follows(file, position, sequence)) {
              beforeError.add(numbers.getOrDefault(record.messageGroup(), 0), sequence);
            }
            return true;
          });
    }
  }
}
