package dev.lanekeeper.ledger;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses unambiguous times that are not RFC 3339. A leap second is read as the second before it, as
 * in {@code DateTimeFormatter.ISO_INSTANT}. Immutable.
 *
 * @param zone the zone of times without an offset
 * @param dates the format of dates that do not begin with the year
 * @param repeatedHour how to read a time that the zone has twice; empty to refuse it
 */
public record TimeRules(
    Optional<ZoneId> zone, Optional<DateFormat> dates, Optional<RepeatedHour> repeatedHour) {
  public static final TimeRules NONE =
      new TimeRules(Optional.empty(), Optional.empty(), Optional.empty());

  /** The pattern of a time of day, with the capturing groups that {@link #clock} reads. */
  static final String TIME_OF_DAY =
      "(?<hour>\\d\\d?):(?<minute>\\d\\d)"
          + "(?::(?<second>\\d\\d)(?:[.,](?<fraction>\\d+))?)?(?: ?(?<half>[AP])M)?";

  private static final Pattern TIME =
      Pattern.compile(
          "(?<date>.*?\\d)(?:(?:T|,? +)"
              + TIME_OF_DAY
              + " ?(?<offset>Z|UTC|GMT|[+-]\\d\\d(?::?\\d\\d)?)?)?",
          Pattern.CASE_INSENSITIVE);
  private static final Pattern YEAR_FIRST = Pattern.compile("(\\d{4})([-/.])(\\d\\d?)\\2(\\d\\d?)");
  private static final Pattern YEAR_LAST =
      Pattern.compile("(\\d\\d?)([-/.])(\\d\\d?)\\2(\\d{4}|\\d\\d)");

  /**
   * Parses a time. If the time is ambiguous, the exception names the option that resolves the
   * ambiguity.
   *
   * @param previous the time of the previous record in the file, or {@link OffsetDateTime#MIN}
   */
  OffsetDateTime parse(String original, OffsetDateTime previous) throws FieldException {
    Matcher time = TIME.matcher(WhiteSpace.strip(original));
    if (!time.matches()) {
      throw EventTime.problem(original, "not RFC 3339; write it like 2024-02-05T09:30:00Z");
    }
    try {
      LocalDate date = date(original, time.group("date"));
      LocalTime clock = clock(time);
      String offset = time.group("offset");
      OffsetDateTime read =
          offset == null
              ? resolveInZone(original, date.atTime(clock), previous)
              : OffsetDateTime.of(date, clock, offset(offset));
      return isLeap(time) ? requireLeap(read) : read;
    } catch (DateTimeException _) {
      throw EventTime.problem(original, "there is no such date or time");
    }
  }

  private LocalDate date(String original, String date) throws FieldException {
    Matcher yearFirst = YEAR_FIRST.matcher(date);
    if (yearFirst.matches()) {
      return LocalDate.of(
          number(yearFirst.group(1)), number(yearFirst.group(3)), number(yearFirst.group(4)));
    }
    if (dates.isPresent()) {
      try {
        return dates.get().parse(date);
      } catch (DateTimeException _) {
        throw EventTime.problem(
            original, "not in the format of --date-format " + dates.get().pattern());
      }
    }
    Matcher yearLast = YEAR_LAST.matcher(date);
    throw EventTime.problem(
        original,
        yearLast.matches()
            ? suggestFormats(yearLast)
            : "not RFC 3339; write it like 2024-02-05T09:30:00Z, or add --date-format");
  }

  /** Suggests the date formats that fit a date with the year last. */
  private String suggestFormats(Matcher date) {
    String rest = date.group(2) + (date.group(4).length() == 4 ? "yyyy" : "yy");
    String dayFirst = "dd" + date.group(2) + "MM" + rest;
    String monthFirst = "MM" + date.group(2) + "dd" + rest;
    String format;
    if (number(date.group(3)) > 12) {
      format = "month first; add --date-format " + monthFirst;
    } else if (number(date.group(1)) > 12) {
      format = "day first; add --date-format " + dayFirst;
    } else {
      format =
          String.format(
              Locale.ROOT,
              "day %s of month %s or the other way round; add --date-format %s or %s",
              date.group(1),
              date.group(3),
              dayFirst,
              monthFirst);
    }
    return format + (zone.isPresent() ? "" : ", and --time-zone where there is no offset");
  }

  static LocalTime clock(Matcher time) {
    if (time.group("hour") == null) {
      return LocalTime.MIDNIGHT;
    }
    int hour = number(time.group("hour"));
    String amOrPm = time.group("half");
    if (amOrPm != null) {
      if (hour < 1 || hour > 12) {
        throw new DateTimeException("not an hour of the 12-hour clock");
      }
      hour = hour % 12 + ("P".equalsIgnoreCase(amOrPm) ? 12 : 0);
    }
    String fraction = time.group("fraction");
    String micros = ((fraction == null ? "" : fraction) + "000000").substring(0, 6);
    return LocalTime.of(
        hour,
        number(time.group("minute")),
        isLeap(time) ? 59 : number(time.group("second")),
        1_000 * number(micros));
  }

  private static boolean isLeap(Matcher time) {
    return "60".equals(time.group("second"));
  }

  /** Rejects a leap second that is not at the end of a UTC day. */
  private static OffsetDateTime requireLeap(OffsetDateTime time) {
    LocalTime utc = time.withOffsetSameInstant(ZoneOffset.UTC).toLocalTime();
    if (utc.getHour() != 23 || utc.getMinute() != 59) {
      throw new DateTimeException("not a leap second");
    }
    return time;
  }

  private OffsetDateTime resolveInZone(String original, LocalDateTime time, OffsetDateTime previous)
      throws FieldException {
    if (zone.isEmpty()) {
      throw EventTime.problem(
          original, "no offset; add --time-zone, such as --time-zone Europe/Berlin, or write one");
    }

    List<ZoneOffset> offsets = zone.get().getRules().getValidOffsets(time);
    if (offsets.isEmpty()) {
      throw EventTime.problem(
          original, "this time does not exist in " + zone.get() + ", where clocks go forward");
    }
    OffsetDateTime earlier = time.atOffset(offsets.getFirst());
    if (offsets.size() == 1) {
      return earlier;
    }
    OffsetDateTime later = time.atOffset(offsets.get(1));
    String problem = "this time exists twice in " + zone.get();
    if (repeatedHour.isEmpty()) {
      throw EventTime.problem(
          original,
          String.format(
              Locale.ROOT,
              "%s; add --repeated-hour earlier (%s), later (%s) or file-order",
              problem,
              earlier.getOffset(),
              later.getOffset()));
    }
    return switch (repeatedHour.get()) {
      case EARLIER -> earlier;
      case LATER -> later;
      case FILE_ORDER -> {
        if (later.isBefore(previous)) {
          throw EventTime.problem(
              original,
              problem
                  + ", and the file is not sorted by time; use --repeated-hour earlier or later");
        }
        yield earlier.isBefore(previous) ? later : earlier;
      }
    };
  }

  private static ZoneOffset offset(String text) {
    if (!Character.isDigit(text.charAt(text.length() - 1))) {
      return ZoneOffset.UTC;
    }
    return ZoneOffset.of(text);
  }

  private static int number(@Nullable String digits) {
    return digits == null ? 0 : Integer.parseInt(digits);
  }
}
