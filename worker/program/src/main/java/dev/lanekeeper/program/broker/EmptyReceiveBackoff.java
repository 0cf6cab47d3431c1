package dev.lanekeeper.program.broker;

import dev.lanekeeper.program.output.DurationText;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects a broker that answers empty receive calls at once instead of holding them as long polls.
 * Without a pause, a consumer would call it in a busy loop. Thread-safe.
 */
public final class EmptyReceiveBackoff {
  private static final Logger log = LoggerFactory.getLogger(EmptyReceiveBackoff.class);
  private static final Duration MIN_LONG_POLL = Duration.ofMillis(500);
  private static final Duration PAUSE = Duration.ofSeconds(1);
  private static final Duration LOG_INTERVAL = Duration.ofMinutes(1);
  private static final int TOLERATED_IN_A_ROW = 3;

  private final LongSupplier nanoTime;
  private final Map<String, Long> earlyReturns = new HashMap<>();
  private long nextLogLine;

  public EmptyReceiveBackoff(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.nextLogLine = nanoTime.getAsLong();
  }

  /** Records a successful receive call, and returns how long its caller must pause. */
  public synchronized Duration pauseAfter(String broker, int messages, Duration elapsed) {
    if (messages > 0 || elapsed.compareTo(MIN_LONG_POLL) >= 0) {
      earlyReturns.remove(broker);
      return Duration.ZERO;
    }
    if (earlyReturns.merge(broker, 1L, Long::sum) <= TOLERATED_IN_A_ROW) {
      return Duration.ZERO;
    }
    long now = nanoTime.getAsLong();
    if (now - nextLogLine >= 0) {
      nextLogLine = now + LOG_INTERVAL.toNanos();
      log.warn(
          "broker {} returns empty receives at once instead of waiting for messages; pausing {}"
              + " after each. Check the long-polling settings of broker and proxy",
          broker,
          DurationText.of(PAUSE));
    }
    return PAUSE;
  }
}
