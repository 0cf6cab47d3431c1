package dev.lanekeeper.ledger;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** The format of all amounts in the input files. The user declares it; it is never guessed. */
public enum NumberFormat {
  /** A decimal point, as in {@code 1234.56}. */
  DOT("-?(0|[1-9]\\d*)(\\.\\d+)?", "1234.56"),
  /** A decimal comma, as in {@code 1234,56}. */
  COMMA("-?(0|[1-9]\\d*)(,\\d+)?", "1234,56"),
  /** A decimal point and thousands separators, as in {@code 1,234.56}. */
  DOT_GROUPED("-?(0|[1-9]\\d{0,2}(,\\d{3})*)(\\.\\d+)?", "1,234.56"),
  /** A decimal comma and thousands separators, as in {@code 1.234,56}. */
  COMMA_GROUPED("-?(0|[1-9]\\d{0,2}(\\.\\d{3})*)(,\\d+)?", "1.234,56");

  private final Pattern pattern;
  private final String example;

  NumberFormat(String pattern, String example) {
    this.pattern = Pattern.compile(pattern);
    this.example = example;
  }

  String example() {
    return example;
  }

  /**
   * Returns whether this format differs from one of the given formats only by having thousands
   * separators.
   */
  public boolean isRedundantIn(List<NumberFormat> matchingFormats) {
    return switch (this) {
      case DOT, COMMA -> false;
      case DOT_GROUPED -> matchingFormats.contains(DOT);
      case COMMA_GROUPED -> matchingFormats.contains(COMMA);
    };
  }

  /**
   * Converts an amount in this format to one with a decimal point and no thousands separators.
   * Returns empty if the text is not in this format.
   */
  Optional<String> toPlain(String text) {
    if (this == DOT && Digits.isDecimal(text)) {
      return Optional.of(text); // Most amounts need no conversion; skip the slower regex.
    }
    if (!pattern.matcher(text).matches()) {
      return Optional.empty();
    }
    return Optional.of(
        switch (this) {
          case DOT -> text;
          case COMMA -> text.replace(',', '.');
          case DOT_GROUPED -> text.replace(",", "");
          case COMMA_GROUPED -> text.replace(".", "").replace(',', '.');
        });
  }

  /** Returns the name as it is written on the command line. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
