package dev.lanekeeper.ledger;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The format of dates that do not begin with the year. Immutable.
 *
 * @param pattern day, month and year in any order, such as {@code dd/MM/yyyy} or {@code d MMM yy};
 *     leading zeros are optional in the data
 */
public record DateFormat(String pattern) {
  private static final Pattern PARTS =
      Pattern.compile("(?=.*d)(?=.*M)(?=.*y)(d{1,2}|M{1,4}|yyyy|yy|[-/., ])+");

  /**
   * Validates the pattern.
   *
   * @throws IllegalArgumentException if the pattern does not consist of day, month and year
   */
  public DateFormat {
    if (!PARTS.matcher(pattern).matches()) {
      throw new IllegalArgumentException("write day, month and year, such as dd/MM/yyyy");
    }
  }

  /**
   * Parses a date.
   *
   * @throws DateTimeException if the text has another format, or the date does not exist
   */
  LocalDate parse(String text) {
    return LocalDate.parse(text, formatter());
  }

  private DateTimeFormatter formatter() {
    return new DateTimeFormatterBuilder()
        .parseCaseInsensitive()
        .appendPattern(
            pattern.replace("dd", "d").replaceAll("(?<!M)MM(?!M)", "M").replace('y', 'u'))
        .toFormatter(Locale.ENGLISH)
        .withResolverStyle(ResolverStyle.STRICT);
  }
}
