package dev.lanekeeper.producer.balance;

import dev.lanekeeper.ledger.LedgerRecord;
import dev.lanekeeper.ledger.Money;
import dev.lanekeeper.producer.balance.OrderBalance.Status;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;

/** The state of one order while its records are applied in sequence. Not thread-safe. */
final class OrderLedger {
  private final String orderId;
  private final String currency;
  private final Map<String, BigDecimal> amounts = new HashMap<>();
  private Status status = Status.OPEN;
  private boolean ended;
  private long operations;

  /**
   * @param first the order's first record
   * @throws ImpossibleRecordException if the record is not a create operation
   */
  OrderLedger(LedgerRecord first) throws ImpossibleRecordException {
    orderId = first.orderId();
    currency = first.money().map(Money::currency).orElse("");
    switch (first.operation()) {
      case CREATE -> set(first);
      case ADD, MODIFY, DELETE ->
          throw new ImpossibleRecordException("comes before the order's create");
    }
    count(first);
  }

  /** Applies the order's next record. */
  void apply(LedgerRecord record) throws ImpossibleRecordException {
    if (ended || status == Status.DELETED) {
      throw new ImpossibleRecordException("comes after the order's end");
    }
    switch (record.operation()) {
      case CREATE -> throw new ImpossibleRecordException("creates the order again");
      case ADD -> {
        if (amounts.containsKey(transaction(record))) {
          throw new ImpossibleRecordException("adds a transaction that exists; modify it");
        }
        set(record);
      }
      case MODIFY -> {
        if (!amounts.containsKey(transaction(record))) {
          throw new ImpossibleRecordException("modifies a transaction that does not exist");
        }
        set(record);
      }
      case DELETE -> {
        status = Status.DELETED;
        amounts.clear();
      }
    }
    count(record);
  }

  private void set(LedgerRecord record) throws ImpossibleRecordException {
    Money money = record.money().orElseThrow();
    if (!money.currency().equals(currency)) {
      throw new ImpossibleRecordException(
          "is in " + money.currency() + ", and the order in " + currency);
    }
    amounts.put(transaction(record), money.amount());
  }

  private static String transaction(LedgerRecord record) {
    return record.transactionId().orElseThrow();
  }

  private void count(LedgerRecord record) {
    operations++;
    ended = record.last();
  }

  OrderBalance balance() {
    BigDecimal sum = amounts.values().stream().reduce(BigDecimal.ZERO, BigDecimal::add);
    return new OrderBalance(orderId, status, sum, currency, operations);
  }

  /** Thrown if the state of an order does not allow a record. */
  static final class ImpossibleRecordException extends Exception {
    private static final long serialVersionUID = 1L;

    private final String problem;

    ImpossibleRecordException(String problem) {
      super(problem, null, false, false);
      this.problem = problem;
    }

    String problem() {
      return problem;
    }
  }
}
