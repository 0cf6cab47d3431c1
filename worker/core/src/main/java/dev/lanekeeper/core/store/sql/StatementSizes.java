package dev.lanekeeper.core.store.sql;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Fits lists of any length into statements of a few sizes. Each size is another statement that Jdbi
 * parses and caches, and that the database prepares and keeps for every connection. Stateless.
 */
public final class StatementSizes {

  /** So many inbox rows fit into 8 KB of SQL, beyond which MariaDB's driver caches no statement. */
  private static final int MAX_ROWS = 64;

  private static final int STEP = 8;

  private StatementSizes() {}

  /** Repeats the values of an {@code in} condition until their number is a power of two. */
  public static <T> List<T> padded(List<T> values) {
    return IntStream.range(0, Integer.highestOneBit(2 * values.size() - 1))
        .mapToObj(i -> values.get(i % values.size()))
        .toList();
  }

  /** Splits rows, which must not be repeated, into consecutive parts of 15 possible sizes. */
  static <T> List<List<T>> parts(List<T> rows) {
    List<List<T>> parts = new ArrayList<>();
    int first = 0;
    while (first < rows.size()) {
      int left = rows.size() - first;
      int size = left < STEP ? left : Math.min(MAX_ROWS, left - left % STEP);
      parts.add(rows.subList(first, first + size));
      first += size;
    }
    return parts;
  }
}
