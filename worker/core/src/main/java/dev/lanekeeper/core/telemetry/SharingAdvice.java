package dev.lanekeeper.core.telemetry;

import dev.lanekeeper.common.settings.Spelling;
import dev.lanekeeper.core.config.CoreSettings;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.process.ProcessListener;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Advises shared transactions if the backlog keeps growing although handlers are quick. It needs no
 * access to the broker: the backlog grows if the worker needs more time for its messages than the
 * producers took to send them. Thread-safe.
 */
public final class SharingAdvice implements ProcessListener {

  private static final Logger log = LoggerFactory.getLogger(SharingAdvice.class);

  private static final Duration PERIOD = Duration.ofSeconds(20);
  private static final int MIN_PERIODS = 3;
  private static final int MIN_MESSAGES_PER_PERIOD = 500;
  private static final Duration QUICK_HANDLER = Duration.ofMillis(10);

  private final String text;
  private final LongSupplier nanoTime;
  private long periodStart;
  private int messages;
  private Duration handlerTime = Duration.ZERO;
  private Instant newestSent = Instant.EPOCH;
  private Instant sentBefore = Instant.EPOCH;
  private int periodsBehind;
  private boolean logged;
  private boolean isSharing;

  /**
   * @param spelling gives options the names that the application uses
   */
  public SharingAdvice(Spelling spelling, LongSupplier nanoTime) {
    this.text =
        spelling.format(
            "each message has its own transaction. If the handler uses only the database, "
                + "set %s to 32, or use a batch handler",
            CoreSettings.MESSAGES_PER_TRANSACTION);
    this.nanoTime = nanoTime;
    this.periodStart = nanoTime.getAsLong();
  }

  @Override
  public synchronized void shared(boolean committed) {
    isSharing = true;
  }

  @Override
  public synchronized void handlerEnded(Duration duration) {
    handlerTime = handlerTime.plus(duration);
  }

  @Override
  public synchronized void settled(RawMessage raw, int attempt, Outcome.Settled outcome) {
    messages++;
    newestSent = raw.bornAt().isAfter(newestSent) ? raw.bornAt() : newestSent;
    Duration elapsed = Duration.ofNanos(nanoTime.getAsLong() - periodStart);
    if (elapsed.compareTo(PERIOD) >= 0) {
      endPeriod(elapsed);
    }
  }

  private void endPeriod(Duration elapsed) {
    boolean isBehind =
        !isSharing
            && messages >= MIN_MESSAGES_PER_PERIOD
            && handlerTime.dividedBy(messages).compareTo(QUICK_HANDLER) < 0
            && Duration.between(sentBefore, newestSent).compareTo(elapsed.minusSeconds(1)) < 0;
    periodsBehind = isBehind ? periodsBehind + 1 : 0;
    if (periodsBehind == MIN_PERIODS && !logged) {
      logged = true;
      log.warn("the backlog keeps growing although handlers are quick: {}", text);
    }
    periodStart += elapsed.toNanos();
    sentBefore = newestSent;
    messages = 0;
    handlerTime = Duration.ZERO;
  }

  /** Returns the advice while the worker is falling behind. */
  public synchronized Optional<String> current() {
    boolean isRecent = nanoTime.getAsLong() - periodStart < 2 * PERIOD.toNanos();
    return periodsBehind >= MIN_PERIODS && isRecent ? Optional.of(text) : Optional.empty();
  }
}
