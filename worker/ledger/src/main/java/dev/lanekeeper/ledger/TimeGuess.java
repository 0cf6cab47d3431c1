package dev.lanekeeper.ledger;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Month;
import java.time.OffsetTime;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The possible interpretations of a text that looks like a date or time. The result is only used to
 * compare records and is never sent in a message, so a time without an offset is taken as UTC.
 * Immutable.
 *
 * @param dayFirst the instant if dates such as 01/02/2026 begin with the day; null if that is
 *     invalid
 * @param monthFirst the instant if such dates begin with the month; null if that is invalid
 * @param certain false if the text could also be an id, an amount or a version
 */
public record TimeGuess(@Nullable Instant dayFirst, @Nullable Instant monthFirst, boolean certain) {
  private static final int MAX_LENGTH = 100;
  private static final Instant SPREADSHEET_EPOCH = Instant.parse("1899-12-30T00:00:00Z");

  /**
   * Matches seconds since 1970, optionally followed by milliseconds, microseconds, nanoseconds or a
   * fraction.
   */
  private static final Pattern UNIX_TIME =
      Pattern.compile("([1-3]\\d{9})((?:\\d{3}){0,3}|\\.\\d{1,9})(?:\\.0)?");

  private static final Pattern SPREADSHEET_DAYS = Pattern.compile("[3-5]\\d{4}([.,]\\d+)?");
  private static final Pattern COMPACT =
      Pattern.compile(
          "((?:19|20)\\d\\d)(\\d\\d)(\\d\\d)(?:[T _-]?(\\d\\d):?(\\d\\d):?(\\d\\d)?\\.?(\\d{3})?Z?)?");
  private static final Pattern CLOCK =
      Pattern.compile(
          "[T ,:]" + TimeRules.TIME_OF_DAY + " ?[A-Z]{0,5}(?<offset>[+-]\\d\\d(?::?\\d\\d)?)?",
          Pattern.CASE_INSENSITIVE);

  /**
   * Matches a date and captures its three components (day, month and year) in the order in which
   * they are written. A weekday may precede the date, and text such as the name of a time zone may
   * follow it.
   */
  private static final Pattern DATE =
      Pattern.compile(
          "(?:(?:mon|tue|wed|thu|fri|sat|sun)[a-z]*,? +)?"
              + "(\\d{1,4}|[a-z]{3,9})(?:st|nd|rd|th)?[-/., 年년]+"
              + "(\\d\\d?|[a-z]{3,9})(?:st|nd|rd|th)?[-/., 月월]+"
              + "(\\d{1,4})(?:[T ,\\[日일].*)?",
          Pattern.CASE_INSENSITIVE);

  /**
   * Returns the possible interpretations of a text, or empty if it is not in a common time format.
   */
  public static Optional<TimeGuess> of(String value, TimeRules rules) {
    if (value.length() > MAX_LENGTH) {
      return Optional.empty();
    }
    String text =
        WhiteSpace.strip(
            ExcelText.unwrap(ExportMarkers.hasBacktick(value) ? value.substring(1) : value));
    try {
      return parseNumber(text)
          .map(time -> new TimeGuess(time, time, text.contains("T") || text.contains(":")))
          .or(() -> parseDateAndTime(text.replace('\u202f', ' '), rules));
    } catch (DateTimeException _) {
      return Optional.empty();
    }
  }

  private static Optional<Instant> parseNumber(String text) {
    Matcher unix = UNIX_TIME.matcher(text);
    if (unix.matches()) {
      String nanos = (unix.group(2).replace(".", "") + "000000000").substring(0, 9);
      return Optional.of(
          Instant.ofEpochSecond(Long.parseLong(unix.group(1)), Long.parseLong(nanos)));
    }
    if (SPREADSHEET_DAYS.matcher(text).matches()) {
      double days = Double.parseDouble(text.replace(',', '.'));
      return Optional.of(
          SPREADSHEET_EPOCH.plusMillis(Math.round(days * TimeUnit.DAYS.toMillis(1))));
    }
    Matcher compact = COMPACT.matcher(text);
    if (!compact.matches()) {
      return Optional.empty();
    }
    int[] parts = IntStream.rangeClosed(1, 7).map(group -> number(compact.group(group))).toArray();
    return Optional.of(
        LocalDateTime.of(parts[0], parts[1], parts[2], parts[3], parts[4], parts[5])
            .toInstant(ZoneOffset.UTC)
            .plusMillis(parts[6]));
  }

  private static Optional<TimeGuess> parseDateAndTime(String text, TimeRules rules) {
    Matcher clock = CLOCK.matcher(text);
    boolean hasClock = clock.find();
    Matcher date =
        DATE.matcher(
            hasClock ? text.substring(0, clock.start()) + text.substring(clock.end()) : text);
    if (!date.matches()) {
      return Optional.empty();
    }
    String offset = hasClock ? clock.group("offset") : null;
    OffsetTime time =
        OffsetTime.of(
            hasClock ? TimeRules.clock(clock) : LocalTime.MIDNIGHT,
            offset == null ? ZoneOffset.UTC : ZoneOffset.of(offset));
    String first = date.group(1);
    String second = date.group(2);
    String third = date.group(3);
    String declared = rules.dates().map(DateFormat::pattern).orElse("");
    if (number(first) > 999 || (declared.startsWith("y") && third.length() <= 2)) {
      Instant instant = toInstant(first, second, third, time);
      return ofReadings(instant, instant, true);
    }
    Instant dayFirst = toInstant(third, second, first, time);
    Instant monthFirst = toInstant(third, first, second, time);
    if (!declared.isEmpty() && dayFirst != null && monthFirst != null) {
      Instant instant = declared.indexOf('d') < declared.indexOf('M') ? dayFirst : monthFirst;
      return ofReadings(instant, instant, true);
    }
    return ofReadings(
        dayFirst,
        monthFirst,
        hasClock || third.length() == 4 || text.contains("/") || !declared.isEmpty());
  }

  private static Optional<TimeGuess> ofReadings(
      @Nullable Instant dayFirst, @Nullable Instant monthFirst, boolean certain) {
    return dayFirst == null && monthFirst == null
        ? Optional.empty()
        : Optional.of(new TimeGuess(dayFirst, monthFirst, certain));
  }

  private static @Nullable Instant toInstant(
      String year, String month, String day, OffsetTime time) {
    int fullYear = number(year) + (year.length() == 2 ? 2000 : 0);
    int monthNumber = monthNumber(month);
    if (fullYear < 1900
        || monthNumber < 1
        || monthNumber > 12
        || !YearMonth.of(fullYear, monthNumber).isValidDay(number(day))) {
      return null;
    }
    return LocalDate.of(fullYear, monthNumber, number(day)).atTime(time).toInstant();
  }

  private static int monthNumber(String text) {
    for (Month month : Month.values()) {
      if (month.name().regionMatches(true, 0, text, 0, text.length())) {
        return month.getValue();
      }
    }
    return number(text);
  }

  /** Returns the number in a capturing group, or 0 if the group is a word or did not match. */
  private static int number(@Nullable String group) {
    return group == null || !Character.isDigit(group.charAt(0)) ? 0 : Integer.parseInt(group);
  }
}
