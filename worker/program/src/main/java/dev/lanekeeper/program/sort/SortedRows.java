package dev.lanekeeper.program.sort;

import java.util.Arrays;
import java.util.Optional;
import java.util.PriorityQueue;

/**
 * An external merge sort for rows of {@code long} values. Rows that do not fit into memory spill to
 * a temporary file, which is deleted on close. Not thread-safe.
 */
public final class SortedRows implements AutoCloseable {
  /**
   * The number of values that are kept in memory. They take about 7 MB, including the array
   * overhead of each row.
   */
  private static final int MAX_VALUES_IN_MEMORY = 600_000;

  private final int width;
  private final long[][] rows;
  private int size;
  private long count;
  private Optional<SpilledRuns> spilled = Optional.empty();

  /** Creates an empty collection of rows with {@code width} values each. */
  public SortedRows(int width) {
    this(width, MAX_VALUES_IN_MEMORY / width);
  }

  SortedRows(int width, int rowsInMemory) {
    this.width = width;
    this.rows = new long[rowsInMemory][];
  }

  /** Consumes rows in sorted order. */
  public interface Receiver {
    void take(long[] row);
  }

  /**
   * Adds a row, which the caller must not modify afterwards.
   *
   * @throws dev.lanekeeper.common.ProgramException when the temporary file cannot be written
   */
  public void add(long... row) {
    if (row.length != width) {
      throw new IllegalArgumentException(width + " numbers are needed for a row");
    }
    if (size == rows.length) {
      SpilledRuns file = spilled.orElseGet(() -> SpilledRuns.create(width));
      spilled = Optional.of(file);
      sort();
      file.add(rows, size);
      size = 0;
    }
    rows[size++] = row;
    count++;
  }

  /** Returns how many rows were added. */
  public long size() {
    return count;
  }

  /** Passes all rows to the receiver in ascending lexicographic order. */
  public void forEach(Receiver receiver) {
    sort();
    if (spilled.isEmpty()) {
      for (int i = 0; i < size; i++) {
        receiver.take(rows[i]);
      }
      return;
    }
    PriorityQueue<Run> runs = new PriorityQueue<>();
    spilled.get().runs().forEach(run -> offer(runs, run));
    offer(runs, new MemoryRun(rows, size));
    Run first = runs.poll();
    while (first != null) {
      receiver.take(first.head());
      first.advance();
      offer(runs, first);
      first = runs.poll();
    }
  }

  private void sort() {
    Arrays.sort(rows, 0, size, Arrays::compare);
  }

  private static void offer(PriorityQueue<Run> runs, Run run) {
    if (run.hasRow()) {
      runs.add(run);
    }
  }

  @Override
  public void close() {
    spilled.ifPresent(SpilledRuns::close);
  }
}
