package dev.lanekeeper.core.telemetry;

import dev.lanekeeper.common.jdbc.SqlFailures;
import dev.lanekeeper.common.output.DurationText;
import dev.lanekeeper.common.settings.Passwords;
import dev.lanekeeper.core.message.ErrorText;
import dev.lanekeeper.core.process.failure.CircuitBreaker;
import dev.lanekeeper.core.process.failure.UnusableTablesException;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/**
 * Logs the start and the end of each outage, and keeps the causes of ongoing outages. Thread-safe.
 */
public final class OutageLog implements CircuitBreaker.Listener {
  private final Map<CircuitBreaker.Side, String> causes = new ConcurrentHashMap<>();

  /**
   * Returns the cause of the current outage on the given side (receiving messages or committing
   * their results), if there is one.
   */
  Optional<String> cause(CircuitBreaker.Side side) {
    return Optional.ofNullable(causes.get(side));
  }

  @Override
  public void began(CircuitBreaker.Side side, Duration failing, Throwable cause) {
    causes.put(side, Passwords.masked(line(cause)));
    LogEvent.OUTAGE_BEGAN
        .line()
        .addKeyValue("side", lower(side))
        .log("outage: {} ({})", describe(side, failing), line(cause));
  }

  private static String describe(CircuitBreaker.Side side, Duration failing) {
    return switch (side) {
      case SETTLING ->
          String.format(
              Locale.ROOT,
              "no message could be settled for %s; the messages wait, and no attempt is counted",
              DurationText.of(failing));
      case RECEIVING ->
          String.format(
              Locale.ROOT,
              "nothing could be received for %s; retrying with growing pauses",
              DurationText.of(failing));
    };
  }

  @Override
  public void ended(CircuitBreaker.Side side, Duration length) {
    causes.remove(side);
    LogEvent.OUTAGE_ENDED
        .line()
        .addKeyValue("side", lower(side))
        .addKeyValue("seconds", length.toSeconds())
        .log(
            switch (side) {
              case SETTLING -> "outage over after {}: messages can be settled";
              case RECEIVING -> "outage over after {}: receiving works";
            },
            DurationText.of(length));
  }

  /** Registers a gauge that shows whether an outage is in progress. */
  public static void registerGauge(
      MeterRegistry registry, CircuitBreaker.Side side, BooleanSupplier isOutage) {
    Metric.OUTAGE.gauge(registry, () -> isOutage.getAsBoolean() ? 1 : 0, lower(side));
  }

  private static String lower(CircuitBreaker.Side side) {
    return side.name().toLowerCase(Locale.ROOT);
  }

  private static String line(Throwable cause) {
    if (cause instanceof UnusableTablesException) {
      // This exception's message explains how to repair the database schema.
      return String.valueOf(cause.getMessage());
    }
    return SqlFailures.reason(cause).orElseGet(() -> ErrorText.brief(cause));
  }
}
