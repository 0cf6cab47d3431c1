package dev.lanekeeper.producer.check;

import dev.lanekeeper.api.ledger.LedgerOperation;
import dev.lanekeeper.ledger.LedgerRecord;
import dev.lanekeeper.producer.check.SortedRecords.Row;
import dev.lanekeeper.program.sort.TextDigest;
import org.jspecify.annotations.Nullable;

/**
 * Checks that each transaction of a ledger (an amount booked to an order) is added once, and
 * modified only afterwards. Not thread-safe.
 */
final class TransactionLifecycle implements AutoCloseable {
  private final SortedRecords rows = new SortedRecords();
  private final TextDigest digest = new TextDigest();
  private @Nullable Row previousRow;

  void add(LedgerRecord record, RecordLocation location) {
    if (record.transactionId().isEmpty() || record.operation() == LedgerOperation.DELETE) {
      return;
    }
    long[] key = digest.of(record.orderId(), record.transactionId().get());
    rows.add(key[0], key[1], location.sequence(), record.operation().ordinal(), location);
  }

  void find(CrossRecordCheck.Report report) {
    rows.forEach(row -> {
      Row earlier = previousRow;
      boolean first = earlier == null || !row.hasKeyOf(earlier);
      if (first && operation(row) == LedgerOperation.MODIFY && !report.isContinued(row)) {
        report.add(
            row, "modifies a transaction that order '%s' does not have", report.messageGroup(row));
      } else if (earlier != null && !first && isAddedAgain(row, earlier)) {
        report.add(
            row,
            "adds a transaction that order '%s' has since seq %d; modify it",
            report.messageGroup(row),
            earlier.sequence());
      }
      previousRow = row;
    });
  }

  private static boolean isAddedAgain(Row row, Row earlier) {
    return operation(row) == LedgerOperation.ADD && row.sequence() != earlier.sequence();
  }

  private static LedgerOperation operation(Row row) {
    return LedgerOperation.values()[(int) row.payload()];
  }

  @Override
  public void close() {
    rows.close();
  }
}
