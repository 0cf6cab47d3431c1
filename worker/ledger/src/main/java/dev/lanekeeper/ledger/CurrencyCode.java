package dev.lanekeeper.ledger;

import java.math.BigDecimal;
import java.util.Currency;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Collectors;

/** Validates ISO 4217 currency codes and the number of decimal places in amounts. */
final class CurrencyCode {
  /**
   * The number of decimal places by currency code, cached because it is needed for every record.
   */
  private static final Map<String, Integer> DECIMALS =
      Currency.getAvailableCurrencies().stream()
          .collect(
              Collectors.toUnmodifiableMap(
                  Currency::getCurrencyCode, Currency::getDefaultFractionDigits));

  private CurrencyCode() {}

  static String parse(String text) throws FieldException {
    if (isKnown(text)) {
      return text;
    }
    throw new FieldException(
        "currency " + ValueQuoter.quote(text) + ": not a code of ISO 4217; write one like EUR");
  }

  /** Returns a currency's number of decimals, or empty if it is unknown or has no minor unit. */
  static OptionalInt decimals(String code) {
    int decimals = DECIMALS.getOrDefault(code, -1);
    return decimals < 0 ? OptionalInt.empty() : OptionalInt.of(decimals);
  }

  static boolean isKnown(String code) {
    return DECIMALS.containsKey(code);
  }

  /** Combines an amount with its currency. Excess decimals are refused, never rounded. */
  static Money money(BigDecimal amount, String code) throws FieldException {
    Money money = new Money(amount, code);
    int decimals = DECIMALS.getOrDefault(code, -1);
    // The JDK reports -1 decimals for currencies without a minor unit, such as gold.
    if (decimals >= 0 && money.amount().scale() > decimals) {
      throw new FieldException(
          String.format(
              Locale.ROOT,
              "amount %s: %s has %s; correct it where it comes from",
              money.amount().toPlainString(),
              code,
              decimals == 0 ? "no decimals" : decimals + " decimals"));
    }
    return money;
  }
}
