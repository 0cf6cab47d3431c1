package dev.lanekeeper.worker.operate;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The sequence numbers that a group is missing. Immutable. */
public final class Gaps {
  /** The longest gap that is listed number by number. Longer gaps are formatted as ranges. */
  private static final int MAX_LISTED_NUMBERS = 4;

  private final List<Gap> gaps;

  private record Gap(long first, long last) {
    Stream<String> words() {
      return last - first < MAX_LISTED_NUMBERS
          ? LongStream.rangeClosed(first, last).mapToObj(Long::toString)
          : Stream.of(first + " to " + last);
    }
  }

  private Gaps(List<Gap> gaps) {
    this.gaps = List.copyOf(gaps);
  }

  /**
   * Finds the gaps between the group's last processed sequence number and the sorted numbers of
   * held messages.
   */
  public static Gaps between(long lastSettled, List<Long> held) {
    List<Gap> gaps = new ArrayList<>();
    long previous = lastSettled;
    for (long sequence : held) {
      if (sequence - 1 > previous) {
        gaps.add(new Gap(previous + 1, sequence - 1));
      }
      previous = Math.max(previous, sequence);
    }
    return new Gaps(gaps);
  }

  /** Returns the first gap, which is the one that the {@code skip-head} command skips. */
  public Gaps first() {
    return new Gaps(gaps.stream().limit(1).toList());
  }

  public boolean isSingleNumber() {
    return gaps.size() == 1 && gaps.getFirst().first() == gaps.getFirst().last();
  }

  /** Returns a text such as "2, 3 and 7 to 20". */
  @Override
  public String toString() {
    return ListText.of(gaps.stream().flatMap(Gap::words).toList());
  }
}
