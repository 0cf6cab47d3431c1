package dev.lanekeeper.worker.config;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.time.format.DateTimeParseException;
import java.time.temporal.Temporal;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * A time as an operator writes it: {@code 14:30}, {@code 2026-05-02T14:30} or {@code
 * 2026-05-02T14:30Z}. Without an offset it is in the machine's time zone. Immutable.
 */
public final class PointInTime {
  private final Temporal parsed;

  private PointInTime(Temporal parsed) {
    this.parsed = parsed;
  }

  /** Parses the value of an option. */
  public static final class Converter implements ITypeConverter<PointInTime> {
    @Override
    public PointInTime convert(String text) {
      String iso = text.strip().replaceFirst("^(\\d{4}-\\d\\d-\\d\\d) ", "$1T");
      try {
        if (!iso.contains("T")) {
          return new PointInTime(LocalTime.parse(iso));
        }
        boolean hasOffset = iso.matches(".*T.*([Zz]|[+-]\\d\\d(:?\\d\\d)?)");
        return new PointInTime(hasOffset ? OffsetDateTime.parse(iso) : LocalDateTime.parse(iso));
      } catch (DateTimeParseException notATime) {
        throw new TypeConversionException(
            "'" + text + "' is not a time; write 14:30, 2026-05-02T14:30 or 2026-05-02T14:30Z");
      }
    }
  }

  /** Returns the instant. A time without a date means its next occurrence. */
  public Instant after(ZonedDateTime now) {
    ZonedDateTime time = on(now);
    return (parsed instanceof LocalTime && time.isBefore(now) ? time.plusDays(1) : time)
        .toInstant();
  }

  /** Returns the instant. A time without a date means its previous occurrence. */
  public Instant before(ZonedDateTime now) {
    ZonedDateTime time = on(now);
    return (parsed instanceof LocalTime && time.isAfter(now) ? time.minusDays(1) : time)
        .toInstant();
  }

  private ZonedDateTime on(ZonedDateTime now) {
    return switch (parsed) {
      case LocalTime time -> now.toLocalDate().atTime(time).atZone(now.getZone());
      case LocalDateTime local -> local.atZone(now.getZone());
      default -> ZonedDateTime.from(parsed);
    };
  }
}
