package dev.lanekeeper.producer.journal;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * The numbers of the input records that the broker has confirmed. The consecutive numbers from 0
 * are stored as one counter, and only later numbers are stored individually. Not thread-safe.
 */
final class ConfirmedNumbers {
  private final TreeSet<Long> afterGap = new TreeSet<>();
  private long firstMissing;
  private long size;

  /** An inclusive range of record numbers. Immutable. */
  record Range(long from, long to) {}

  void add(Range range) {
    for (long number = Math.max(range.from(), firstMissing); number <= range.to(); number++) {
      if (number == firstMissing) {
        firstMissing++;
        size++;
        extendPrefix();
      } else if (afterGap.add(number)) {
        size++;
      }
    }
  }

  private void extendPrefix() {
    while (afterGap.remove(firstMissing)) {
      firstMissing++;
    }
  }

  boolean contains(long number) {
    return number < firstMissing || afterGap.contains(number);
  }

  long size() {
    return size;
  }

  /** Returns the numbers as the smallest possible list of ranges. */
  List<Range> ranges() {
    List<Range> ranges = new ArrayList<>();
    if (firstMissing > 0) {
      ranges.add(new Range(0, firstMissing - 1));
    }
    for (long number : afterGap) {
      int last = ranges.size() - 1;
      if (last >= 0 && ranges.get(last).to() == number - 1) {
        ranges.set(last, new Range(ranges.get(last).from(), number));
      } else {
        ranges.add(new Range(number, number));
      }
    }
    return ranges;
  }
}
