package dev.lanekeeper.producer.check;

import dev.lanekeeper.ledger.GenericRecord;
import dev.lanekeeper.program.sort.TextDigest;
import org.jspecify.annotations.Nullable;

/** Finds generic (non-ledger) records that have the same id. Not thread-safe. */
final class DuplicateIds implements AutoCloseable {
  private final SortedRecords rows = new SortedRecords();
  private final TextDigest digest = new TextDigest();
  private SortedRecords.@Nullable Row first;

  void add(GenericRecord record, RecordLocation location) {
    long[] id = digest.of(record.id());
    rows.add(id[0], id[1], 0, location);
  }

  void find(CrossRecordCheck.Report report) {
    rows.forEach(row -> {
      SortedRecords.Row before = first;
      if (before == null || !row.hasKeyOf(before)) {
        first = row;
      } else {
        report.add(
            row,
            "another record has the same id (%s); give each record its own, or name several fields in --id-field",
            report.position(before));
      }
    });
  }

  @Override
  public void close() {
    rows.close();
  }
}
