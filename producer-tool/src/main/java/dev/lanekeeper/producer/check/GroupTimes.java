package dev.lanekeeper.producer.check;

import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;

/**
 * One time for each message group and {@link DateOrder}, as a number that can be compared. Groups
 * are numbered from 0. Each takes 8 bytes, or 16 if the two orders differ. Not thread-safe.
 */
final class GroupTimes {
  /** Stands for no time, and is earlier than every time. */
  static final long NONE = Long.MIN_VALUE;

  private static final int PAGE_SIZE = 1024;
  private static final Instant END_OF_NANOSECONDS = Instant.parse("2200-01-01T00:00:00Z");

  private final Map<Integer, Page> pages = new HashMap<>();

  /** The times of consecutive groups. Both orders share one array until they differ. */
  private static final class Page {
    private final long[] dayFirst = new long[PAGE_SIZE];
    private long[] monthFirst = dayFirst;

    Page() {
      Arrays.fill(dayFirst, NONE);
    }

    @SuppressWarnings("ReferenceEquality") // Both share one array until they differ.
    void set(int index, long ifDayFirst, long ifMonthFirst) {
      if (ifDayFirst != ifMonthFirst && monthFirst == dayFirst) {
        monthFirst = dayFirst.clone();
      }
      dayFirst[index] = ifDayFirst;
      monthFirst[index] = ifMonthFirst;
    }
  }

  /** Counts nanoseconds since 1970, and from 2200 on milliseconds, so that every year fits. */
  static long valueOf(Instant time) {
    return time.isAfter(END_OF_NANOSECONDS)
        ? valueOf(END_OF_NANOSECONDS) + Duration.between(END_OF_NANOSECONDS, time).toMillis()
        : TimeUnit.SECONDS.toNanos(time.getEpochSecond()) + time.getNano();
  }

  long get(int group, DateOrder order) {
    Page page = pages.get(group / PAGE_SIZE);
    if (page == null) {
      return NONE;
    }
    return (order == DateOrder.DAY_FIRST ? page.dayFirst : page.monthFirst)[group % PAGE_SIZE];
  }

  void set(int group, ToLongFunction<DateOrder> time) {
    pages
        .computeIfAbsent(group / PAGE_SIZE, _ -> new Page())
        .set(
            group % PAGE_SIZE,
            time.applyAsLong(DateOrder.DAY_FIRST),
            time.applyAsLong(DateOrder.MONTH_FIRST));
  }
}
