package dev.lanekeeper.ledger;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Parses amounts of money. The ledger's database column for amounts holds at most 29 digits before
 * the decimal point and 9 after it. Amounts are never guessed or rounded, so scientific notation is
 * accepted only if it includes every decimal place of the currency.
 */
final class Amount {
  private static final int MAX_INTEGER_DIGITS = 29;
  private static final int MAX_DECIMALS = 9;

  /**
   * The maximum length of an amount's text. It limits trailing zeros, which take quadratic time to
   * parse and strip.
   */
  private static final int MAX_LENGTH = 1_000;

  private static final Pattern EXPONENT =
      Pattern.compile("(?<digits>-?[\\d.,]+)[eE](?<exponent>[+-]?\\d{1,3})");
  private static final Pattern COMMA = Pattern.compile("-?\\d+,\\d+");
  private static final Pattern GROUP = Pattern.compile("-?\\d{1,3}(,\\d{3})+");

  private Amount() {}

  /** Parses an amount in the given number format; see {@link #parseLenient} for other notations. */
  static BigDecimal parse(String original, NumberFormat format) throws FieldException {
    checkLength(original);
    Optional<String> plain = format.toPlain(original);
    if (plain.isEmpty()) {
      throw problem(original, "not a plain decimal");
    }
    return parseWithinLimits(plain.get());
  }

  /**
   * Parses an amount that has surrounding white space or an exponent.
   *
   * @param decimals the currency's number of decimals; empty if unknown
   * @param matchingFormats supplies the number formats that fit all amounts of the file
   */
  static BigDecimal parseLenient(
      String original,
      NumberFormat format,
      OptionalInt decimals,
      Supplier<List<NumberFormat>> matchingFormats)
      throws FieldException {
    String text = WhiteSpace.strip(ExcelText.unwrap(original));
    checkLength(text);
    Optional<String> plain = format.toPlain(text);
    if (plain.isPresent()) {
      return parseWithinLimits(plain.get());
    }
    Matcher exponent = EXPONENT.matcher(text);
    Optional<String> digits =
        exponent.matches() ? format.toPlain(exponent.group("digits")) : Optional.empty();
    if (digits.isEmpty()) {
      throw problem(original, advice(text, format, matchingFormats.get()));
    }
    BigDecimal value = new BigDecimal(digits.get() + "E" + exponent.group("exponent"));
    if (Math.abs((long) value.scale()) > MAX_INTEGER_DIGITS) {
      throw problem(original, "exponent; write it as a plain decimal");
    }
    if (decimals.isEmpty() || value.scale() < decimals.getAsInt()) {
      throw problem(
          original,
          "exponent that may hide rounded digits; write "
              + value.toPlainString()
              + " if that is exact");
    }
    return parseWithinLimits(value.toPlainString());
  }

  private static void checkLength(String text) throws FieldException {
    if (text.length() > MAX_LENGTH) {
      throw problem(text, "more than " + MAX_LENGTH + " characters; write it like 1234.56");
    }
  }

  private static BigDecimal parseWithinLimits(String text) throws FieldException {
    int dot = text.indexOf('.');
    int sign = text.startsWith("-") ? 1 : 0;
    if ((dot < 0 ? text.length() : dot) - sign > MAX_INTEGER_DIGITS) {
      throw problem(
          text,
          String.format(
              Locale.ROOT,
              "more than %d digits before the dot; correct it where it comes from",
              MAX_INTEGER_DIGITS));
    }
    if (dot >= 0 && lengthWithoutZeros(text) - dot - 1 > MAX_DECIMALS) {
      throw problem(
          text,
          String.format(
              Locale.ROOT, "more than %d decimals; correct it where it comes from", MAX_DECIMALS));
    }
    return new BigDecimal(text);
  }

  private static int lengthWithoutZeros(String text) {
    int length = text.length();
    while (text.charAt(length - 1) == '0') {
      length--;
    }
    return length;
  }

  private static String advice(
      String text, NumberFormat format, List<NumberFormat> matchingFormats) {
    if (!matchingFormats.isEmpty()) {
      String options =
          matchingFormats.stream().map(NumberFormat::toString).collect(Collectors.joining(" or "));
      return (COMMA.matcher(text).matches() && matchingFormats.equals(List.of(NumberFormat.COMMA))
              ? "decimal comma"
              : "not spelled as --number-format " + format + " has it")
          + "; use --number-format "
          + options
          + (matchingFormats.size() > 1
              ? ", whichever is meant"
              : ", which fits all amounts of the file");
    }
    if (format != NumberFormat.DOT) {
      return String.format(
          Locale.ROOT,
          "not in the format of --number-format %s; write it like %s",
          format,
          format.example());
    }
    if (GROUP.matcher(text).matches()) {
      return String.format(
          Locale.ROOT,
          "comma; write %s or %s, whichever is meant",
          text.replace(",", ""),
          text.replaceFirst(",(?=\\d*$)", ".").replace(",", ""));
    }
    if (COMMA.matcher(text).matches()) {
      return "decimal comma; write " + text.replace(',', '.');
    }
    if (text.startsWith("+") && NumberFormat.DOT.toPlain(text.substring(1)).isPresent()) {
      return "plus sign; write " + text.substring(1);
    }
    return "not a plain decimal; write it like 1234.56";
  }

  private static FieldException problem(String text, String problem) {
    return new FieldException("amount " + ValueQuoter.quote(text) + ": " + problem);
  }
}
