package dev.lanekeeper.producer.check;

import dev.lanekeeper.api.ledger.LedgerOperation;
import dev.lanekeeper.ledger.LedgerRecord;
import dev.lanekeeper.ledger.Money;
import dev.lanekeeper.producer.check.SortedRecords.Row;
import org.jspecify.annotations.Nullable;

/**
 * Checks that each order begins with a create operation, has no gaps in its sequence numbers, and
 * keeps its currency. No record may follow a delete operation or a record that is marked as the
 * last. Not thread-safe.
 */
final class OrderLifecycle implements AutoCloseable {
  private static final int LAST_FLAG = 8;
  private static final int CURRENCY_FACTOR = 16;

  private final SortedRecords rows = new SortedRecords();
  private @Nullable Row previousRow;
  private long currency;
  private long endSequence;

  void add(LedgerRecord record, RecordLocation location) {
    long payload = record.operation().ordinal() | (record.last() ? LAST_FLAG : 0);
    payload += CURRENCY_FACTOR * record.money().map(OrderLifecycle::encodeCurrency).orElse(0L);
    rows.add(location.order().number(), location.sequence(), payload, location);
  }

  /** Packs the three letters of a currency code into a number. */
  private static long encodeCurrency(Money money) {
    long number = 0;
    for (char letter : money.currency().toCharArray()) {
      number = number * 32 + (letter - 'A' + 1);
    }
    return number;
  }

  void find(CrossRecordCheck.Report report) {
    rows.forEach(row -> {
      Row earlier = previousRow;
      if (earlier == null || earlier.order() != row.order()) {
        checkFirst(row, report);
      } else if (row.sequence() != earlier.sequence()) {
        checkNext(row, earlier.sequence(), report);
      }
      previousRow = row;
    });
  }

  private void checkFirst(Row row, CrossRecordCheck.Report report) {
    currency = row.payload() / CURRENCY_FACTOR;
    endSequence = 0;
    long first = report.order(row).firstSequence();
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
    if (endSequence > 0) {
      long last = endSequence;
      report.add(
          row,
          "%s comes after the end of order '%s', which is seq %d",
          operation(row).tag(),
          report.messageGroup(row),
          last);
    } else if (operation(row) == LedgerOperation.CREATE) {
      report.add(row, "creates order '%s' again", report.messageGroup(row));
    }
    long rowCurrency = row.payload() / CURRENCY_FACTOR;
    if (rowCurrency != 0 && currency != 0 && rowCurrency != currency) {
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
    boolean isEnd = operation(row) == LedgerOperation.DELETE || (row.payload() & LAST_FLAG) != 0;
    if (endSequence == 0 && isEnd) {
      endSequence = row.sequence();
    }
  }

  private static LedgerOperation operation(Row row) {
    return LedgerOperation.values()[(int) (row.payload() & 3)];
  }

  @Override
  public void close() {
    rows.close();
  }
}
