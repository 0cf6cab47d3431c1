package dev.lanekeeper.producer.check;

import dev.lanekeeper.producer.record.Position;
import dev.lanekeeper.program.sort.SortedRows;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The orders with invalid records. Determines how much of each can be sent without a gap. File
 * positions count as well as sequences, because an invalid record's sequence may itself be wrong.
 * Immutable.
 *
 * @param orders the first error by order id
 */
public record InvalidOrders(Map<String, Wrong> orders) {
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
  public record Wrong(int file, Position position, long sequence) {
    private static final Comparator<Wrong> BY_PLACE =
        Comparator.comparingInt(Wrong::file)
            .thenComparingLong(wrong -> wrong.position.line())
            .thenComparingLong(wrong -> wrong.position.record().orElse(-1));

    /** Combines two errors of one order into the earlier position and the lower sequence. */
    Wrong and(Wrong other) {
      Wrong first = BY_PLACE.compare(this, other) <= 0 ? this : other;
      return new Wrong(first.file, first.position, Math.min(sequence, other.sequence));
    }

    /** Returns whether this error follows a record both in the files and by sequence. */
    private boolean precedes(int itsFile, Position itsPosition, long itsSequence) {
      return itsSequence < sequence
          && BY_PLACE.compare(new Wrong(itsFile, itsPosition, itsSequence), this) < 0;
    }
  }

  /**
   * Returns the records to skip. Each order keeps its consecutive sequences that precede its first
   * error. Reads the files again.
   */
  SkippedOrders skippedOrders(List<CheckedFile> files) {
    if (orders.isEmpty()) {
      return SkippedOrders.NOTHING;
    }
    List<String> names = List.copyOf(orders.keySet());
    Map<String, Integer> numbers = new HashMap<>();
    names.forEach(name -> numbers.put(name, numbers.size()));
    long[] next = new long[names.size()];
    Sequencer sequencer = Sequencer.of(files);
    Arrays.setAll(next, order -> sequencer.nextOf(names.get(order)));
    try (SortedRows inFront = new SortedRows(2)) {
      collect(files, numbers, inFront);
      inFront.forEach(
          row -> {
            if (row[1] == next[(int) row[0]]) {
              next[(int) row[0]]++;
            }
          });
    }
    Map<String, Long> from = new HashMap<>();
    names.forEach(name -> from.put(name, next[from.size()]));
    return new SkippedOrders(from);
  }

  private void collect(List<CheckedFile> files, Map<String, Integer> numbers, SortedRows inFront) {
    Map<String, Long> nothing = new HashMap<>();
    numbers.keySet().forEach(name -> nothing.put(name, Long.MAX_VALUE));
    SkippedOrders onlyWhatIsNoRecord = new SkippedOrders(nothing);
    Sequencer sequencer = Sequencer.of(files);
    for (int i = 0; i < files.size(); i++) {
      int file = i;
      CheckedRecords.forEach(
          files.get(i).without(onlyWhatIsNoRecord),
          sequencer,
          (position, record, sequence) -> {
            Wrong wrong = orders.get(record.messageGroup());
            if (wrong != null && wrong.precedes(file, position, sequence)) {
              inFront.add(numbers.getOrDefault(record.messageGroup(), 0), sequence);
            }
            return true;
          });
    }
  }
}
