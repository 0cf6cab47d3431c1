package dev.lanekeeper.producer.check;

import dev.lanekeeper.ledger.Position;
import dev.lanekeeper.program.sort.SortedRows;
import java.nio.file.Path;
import java.util.OptionalLong;

/**
 * Sorts summaries of records by a key, so that related records can be compared. Each summary is a
 * row of 72 bytes, and large sets spill to a temporary file. Not thread-safe.
 */
final class SortedRecords implements AutoCloseable {
  private static final int WIDTH = 9;

  private final SortedRows rows = new SortedRows(WIDTH);

  /**
   * The summary of a record: a two-part key, a payload and the record's location.
   *
   * @param rank the sort position among rows with the same key
   * @param payload the value that the caller compares between related records
   */
  record Row(
      long key,
      long secondKey,
      long rank,
      long payload,
      int order,
      long sequence,
      int file,
      long line,
      long record) {

    private static Row of(long[] row) {
      return new Row(
          row[0], row[1], row[2], row[3], (int) row[4], row[5], (int) row[6], row[7], row[8]);
    }

    boolean hasKeyOf(Row other) {
      return key == other.key && secondKey == other.secondKey;
    }

    Position position(Path name) {
      return new Position(name, line, record < 0 ? OptionalLong.empty() : OptionalLong.of(record));
    }
  }

  /** Receives rows in sorted order. */
  interface Receiver {
    void accept(Row row);
  }

  /** Adds a record. Rows with the same key keep their insertion order. */
  void add(long key, long secondKey, long payload, RecordLocation location) {
    add(key, secondKey, rows.size(), payload, location);
  }

  /** Adds a record. Rows with the same key are sorted by rank. */
  void add(long key, long secondKey, long rank, long payload, RecordLocation location) {
    rows.add(
        key,
        secondKey,
        rank,
        payload,
        location.order().number(),
        location.sequence(),
        location.file(),
        location.position().line(),
        location.position().record().orElse(-1));
  }

  void forEach(Receiver receiver) {
    rows.forEach(row -> receiver.accept(Row.of(row)));
  }

  @Override
  public void close() {
    rows.close();
  }
}
