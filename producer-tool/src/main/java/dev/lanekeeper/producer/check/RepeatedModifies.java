package dev.lanekeeper.producer.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lanekeeper.ledger.LedgerRecord;
import dev.lanekeeper.program.sort.TextDigest;
import org.jspecify.annotations.Nullable;

/**
 * Finds an unnumbered {@code modify} that two files of one run contain, with the same time. The
 * lifecycle checks find the other operations of such an overlap. Not thread-safe.
 */
final class RepeatedModifies implements AutoCloseable {
  private final SortedRecords rows = new SortedRecords();
  private final TextDigest digest = new TextDigest();
  private SortedRecords.@Nullable Row first;

  void add(LedgerRecord record, RecordLocation location) {
    if (record.sequence().isEmpty() && Overlap.isTimedModify(record)) {
      long[] content = digest.of(new String(record.body(0), UTF_8));
      rows.add(content[0], content[1], 0, location);
    }
  }

  void find(CrossRecordCheck.Report report) {
    rows.forEach(row -> {
      SortedRecords.Row before = first;
      if (before == null || !row.hasKeyOf(before)) {
        first = row;
      } else if (row.file() != before.file()) {
        report.add(
            row,
            "repeats %s; send overlapping files one by one with --continue-from, or add --possible-repeats send to send both rows",
            report.position(before));
      }
    });
  }

  @Override
  public void close() {
    rows.close();
  }
}
