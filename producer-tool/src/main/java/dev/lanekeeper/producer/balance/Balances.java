package dev.lanekeeper.producer.balance;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.ledger.LedgerRecord;
import dev.lanekeeper.producer.balance.OrderLedger.ImpossibleRecordException;
import dev.lanekeeper.producer.check.CheckedFile;
import dev.lanekeeper.producer.check.CheckedRecords;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Computes order balances by applying each record once and in sequence, regardless of file order
 * and duplicates. Holds all records in memory. Not thread-safe.
 */
public final class Balances {
  private final Map<String, NavigableMap<Long, Entry>> orders = new TreeMap<>();

  /**
   * Computes the balances of the orders in validated files, sorted lexicographically by order id.
   *
   * @throws ProgramException if a record cannot be applied
   */
  public static List<OrderBalance> of(List<CheckedFile> files) {
    Balances balances = new Balances();
    CheckedRecords.forEach(
        files,
        (position, record, sequence) -> {
          balances.add(position.toString(), LedgerRecord.of(record), sequence);
          return true;
        });
    return balances.list();
  }

  /** Adds a record. A second record with the same order and sequence is ignored. */
  public void add(String position, LedgerRecord record, long sequence) {
    orders
        .computeIfAbsent(record.orderId(), _ -> new TreeMap<>())
        .putIfAbsent(sequence, new Entry(position, record));
  }

  /**
   * Applies all added records and returns the balances.
   *
   * @throws ProgramException if a record cannot be applied
   */
  public List<OrderBalance> list() {
    List<OrderBalance> balances = new ArrayList<>();
    orders.values().forEach(entries -> balances.add(apply(entries)));
    return balances;
  }

  private static OrderBalance apply(NavigableMap<Long, Entry> entries) {
    OrderLedger order = null;
    long expected = 1;
    for (Map.Entry<Long, Entry> next : entries.entrySet()) {
      Entry entry = next.getValue();
      try {
        if (next.getKey() != expected) {
          throw new ImpossibleRecordException(
              String.format(
                  Locale.ROOT, "has seq %d, and seq %d is missing", next.getKey(), expected));
        }
        if (order == null) {
          order = new OrderLedger(entry.record());
        } else {
          order.apply(entry.record());
        }
      } catch (ImpossibleRecordException impossible) {
        throw new ProgramException(
            ErrorCategory.DATA,
            String.format(
                Locale.ROOT,
                "%s: %s of order '%s' %s",
                entry.position(),
                entry.record().operation().tag(),
                entry.record().orderId(),
                impossible.problem()),
            impossible);
      }
      expected++;
    }
    if (order == null) {
      throw new IllegalStateException("an order has a record at least");
    }
    return order.balance();
  }

  private record Entry(String position, LedgerRecord record) {}
}
