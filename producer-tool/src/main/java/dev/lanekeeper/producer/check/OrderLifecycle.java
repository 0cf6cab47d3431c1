package dev.lanekeeper.producer.check;

import dev.lanekeeper.api.ledger.LedgerOperation;
import dev.lanekeeper.producer.check.SortedRecords.Row;
import dev.lanekeeper.producer.record.LedgerRecord;
import dev.lanekeeper.producer.record.Money;
import org.jspecify.annotations.Nullable;

/**
 * Checks that each order begins with a create, has no gaps, keeps its currency, and ends at its
 * delete or last record. Not thread-safe.
 */
final class OrderLifecycle implements AutoCloseable {
  private static final int LAST = 8;
  private static final int CURRENCY = 16;

  private final SortedRecords rows = new SortedRecords();
  private @Nullable Row before;
  private long currency;
  private long end;

  void add(LedgerRecord record, RecordLocation location) {
    long what = record.operation().ordinal() | (record.last() ? LAST : 0);
    what += CURRENCY * record.money().map(OrderLifecycle::number).orElse(0L);
    rows.add(location.order().number(), location.sequence(), what, location);
  }

  /** Packs the three letters of a currency code into a number. */
  private static long number(Money money) {
    long number = 0;
    for (char letter : money.currency().toCharArray()) {
      number = number * 32 + (letter - 'A' + 1);
    }
    return number;
  }

  void find(CrossRecordCheck.Report report) {
    rows.forEach(
        row -> {
          Row earlier = before;
          if (earlier == null || earlier.order() != row.order()) {
            checkFirst(row, report);
          } else if (row.sequence() != earlier.sequence()) {
            checkNext(row, earlier.sequence(), report);
          }
          before = row;
        });
  }

  private void checkFirst(Row row, CrossRecordCheck.Report report) {
    currency = row.what() / CURRENCY;
    end = 0;
    long first = report.order(row).first();
    if (row.sequence() > first) {
      reportGap(row, first, report);
    }
    if (first > 1 && operation(row) == LedgerOperation.CREATE) {
      report.add(row, "creates order '%s' again", report.messageGroup(row));
    } else if (operation(row) != LedgerOperation.CREATE && !report.isContinued(row)) {
      report.add(
          row,
          "%s comes before the create of order '%s'%s",
          operation(row).tag(),
          report.messageGroup(row),
          report.order(row).isNumbered()
              ? ""
              : "; if the newest record is first, add --newest-first");
    }
    rememberEnd(row);
  }

  private void checkNext(Row row, long previous, CrossRecordCheck.Report report) {
    if (row.sequence() > previous + 1) {
      reportGap(row, previous + 1, report);
    }
    if (end > 0) {
      long last = end;
      report.add(
          row,
          "%s comes after the end of order '%s', which is seq %d",
          operation(row).tag(),
          report.messageGroup(row),
          last);
    } else if (operation(row) == LedgerOperation.CREATE) {
      report.add(row, "creates order '%s' again", report.messageGroup(row));
    }
    long own = row.what() / CURRENCY;
    if (own != 0 && currency != 0 && own != currency) {
      report.add(
          row,
          "order '%s' began in another currency; correct the currency, or use another order for"
              + " it",
          report.messageGroup(row));
    }
    rememberEnd(row);
  }

  private static void reportGap(Row row, long missing, CrossRecordCheck.Report report) {
    report.add(
        row,
        "order '%s' has seq %d, and seq %d is missing",
        report.messageGroup(row),
        row.sequence(),
        missing);
  }

  private void rememberEnd(Row row) {
    boolean isEnd = operation(row) == LedgerOperation.DELETE || (row.what() & LAST) != 0;
    if (end == 0 && isEnd) {
      end = row.sequence();
    }
  }

  private static LedgerOperation operation(Row row) {
    return LedgerOperation.values()[(int) (row.what() & 3)];
  }

  @Override
  public void close() {
    rows.close();
  }
}
