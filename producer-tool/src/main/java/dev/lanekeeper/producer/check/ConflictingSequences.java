package dev.lanekeeper.producer.check;

import dev.lanekeeper.api.Fingerprint;
import dev.lanekeeper.ledger.LedgerRecord;
import dev.lanekeeper.ledger.ParsedRecord;
import dev.lanekeeper.ledger.Position;
import dev.lanekeeper.producer.message.RecordMessages;
import dev.lanekeeper.producer.read.LedgerFile;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds records with the same order id and sequence number but different content. Reads the files
 * again, and examines only the rare orders whose sequence numbers are not strictly increasing. Not
 * thread-safe.
 */
final class ConflictingSequences implements AutoCloseable {
  private final SortedRecords rows = new SortedRecords();
  private SortedRecords.@Nullable Row first;

  void read(List<LedgerFile> files, Map<String, OrderCheck> orders) {
    for (int i = 0; i < files.size(); i++) {
      LedgerFile file = files.get(i);
      int index = i;
      file.readAll(
          file.open(),
          parsed -> {
            if (parsed instanceof ParsedRecord.Valid(Position position, LedgerRecord ledger)) {
              add(index, position, ledger, orders);
            }
            return true;
          });
    }
  }

  private void add(
      int file, Position position, LedgerRecord record, Map<String, OrderCheck> orders) {
    OrderCheck order = orders.get(record.messageGroup());
    if (order != null && order.mayRepeat() && record.sequence().isPresent()) {
      long sequence = record.sequence().getAsLong();
      rows.add(
          order.number(),
          sequence,
          digest(record, sequence),
          new RecordLocation(file, position, order, sequence));
    }
  }

  /** Hashes the record's canonical JSON, so that equal content gives equal hashes. */
  private static long digest(LedgerRecord ledger, long sequence) {
    String hex = Fingerprint.of(null, RecordMessages.body(ledger, sequence)).hex();
    return Long.parseUnsignedLong(hex.substring(0, 16), 16);
  }

  void find(CrossRecordCheck.Report report) {
    rows.forEach(row -> {
      if (first == null || !row.hasKeyOf(first)) {
        first = row;
      } else if (row.payload() != first.payload()) {
        report.add(
            row,
            "order '%s' has another record with seq %d and other content; change the number"
                + " of one of them",
            report.messageGroup(row),
            row.sequence());
      }
    });
  }

  @Override
  public void close() {
    rows.close();
  }
}
