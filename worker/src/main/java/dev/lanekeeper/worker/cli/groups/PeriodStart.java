package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.program.settings.DurationConverter;
import dev.lanekeeper.worker.config.PointInTime;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.Collections;
import java.util.List;
import picocli.CommandLine.ITypeConverter;

/** The start of a period as an operator writes it: a time, or the period's length. Immutable. */
sealed interface PeriodStart {

  /** Returns the start of a period with this end. */
  Instant of(Instant end, ZonedDateTime now);

  record At(PointInTime time) implements PeriodStart {
    @Override
    public Instant of(Instant end, ZonedDateTime now) {
      return time.before(now);
    }
  }

  record Length(Duration length) implements PeriodStart {
    @Override
    public Instant of(Instant end, ZonedDateTime now) {
      return end.minus(Collections.min(List.of(length, Duration.between(Instant.EPOCH, end))));
    }
  }

  /** Parses the value of an option. */
  final class Converter implements ITypeConverter<PeriodStart> {
    @Override
    public PeriodStart convert(String text) {
      return text.matches(".*\\d[:-].*")
          ? new At(new PointInTime.Converter().convert(text))
          : new Length(new DurationConverter().convert(text));
    }
  }
}
