package dev.lanekeeper.ledger;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The fields of a ledger record, in the column order of the CSV files that Lanekeeper writes. */
public enum Field {
  OP("op", true),
  ORDER_ID("order_id", true),
  TXN_ID("txn_id", true),
  SEQ("seq", false),
  AMOUNT("amount", true),
  CURRENCY("currency", true),
  OCCURRED_AT("occurred_at", false),
  NOTE("note", false),
  LAST("last", false);

  private static final Map<String, Field> BY_LABEL =
      Arrays.stream(values()).collect(Collectors.toUnmodifiableMap(Field::label, f -> f));

  private final String label;
  private final boolean requiredColumn;

  Field(String label, boolean requiredColumn) {
    this.label = label;
    this.requiredColumn = requiredColumn;
  }

  /** Returns the column name in CSV, which is also the key in JSON. */
  public String label() {
    return label;
  }

  /** Returns whether a CSV file must have the column. */
  public boolean isRequiredColumn() {
    return requiredColumn;
  }

  public static Optional<Field> of(String label) {
    return Optional.ofNullable(BY_LABEL.get(label));
  }

  /** Returns the field for a name such as {@code Order ID}, ignoring case and spacing. */
  public static Optional<Field> ofLenient(String name) {
    return of(normalize(name));
  }

  /** Returns a name in lower case, with one underscore between words. */
  public static String normalize(String name) {
    return WhiteSpace.strip(name).toLowerCase(Locale.ROOT).replaceAll("[\\s\u00a0_-]+", "_");
  }

  public static List<String> labels() {
    return Arrays.stream(values()).map(Field::label).toList();
  }
}
