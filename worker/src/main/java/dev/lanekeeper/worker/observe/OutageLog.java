package dev.lanekeeper.worker.observe;

import dev.lanekeeper.program.database.DatabaseFailure;
import dev.lanekeeper.program.output.DurationText;
import dev.lanekeeper.worker.failure.UnusableTablesException;
import dev.lanekeeper.worker.message.ErrorText;
import dev.lanekeeper.worker.receive.CircuitBreaker;
import java.time.Duration;
import java.util.Locale;

/** Logs the start and the end of each outage. Thread-safe. */
public final class OutageLog implements CircuitBreaker.Listener {
  @Override
  public void began(CircuitBreaker.Side side, Duration failing, Throwable cause) {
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
              "no message could be settled for %s; receiving pauses, messages return to the"
                  + " broker, and no attempt is counted",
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

  private static String lower(CircuitBreaker.Side side) {
    return side.name().toLowerCase(Locale.ROOT);
  }

  private static String line(Throwable cause) {
    if (cause instanceof UnusableTablesException) {
      return String.valueOf(cause.getMessage()); // Includes the remedy.
    }
    return DatabaseFailure.reason(cause).orElseGet(() -> ErrorText.brief(cause));
  }
}
