package dev.lanekeeper.producer.generate;

import dev.lanekeeper.ledger.LedgerRecord;
import dev.lanekeeper.ledger.Money;
import java.io.IOException;
import java.util.Currency;

/** Writes records to a ledger file, one after the other. Not thread-safe. */
public interface LedgerWriter {
  void write(LedgerRecord record) throws IOException;

  /** Flushes buffered records without closing the underlying writer. */
  void flush() throws IOException;

  /** Formats an amount with at least as many decimal places as its currency has. */
  static String amount(Money money) {
    int decimals = Currency.getInstance(money.currency()).getDefaultFractionDigits();
    int scale = Math.max(decimals, money.amount().scale());
    return money.amount().setScale(Math.max(0, scale)).toPlainString();
  }
}
