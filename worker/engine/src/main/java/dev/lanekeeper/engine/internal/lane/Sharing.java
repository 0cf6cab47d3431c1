package dev.lanekeeper.engine.internal.lane;

import dev.lanekeeper.engine.internal.process.Outcome;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Decides whether messages share transactions, so that sharing does not slow a consumer down.
 * Thread-safe.
 *
 * <p>A slow handler delays all groups in its transaction, and suspends sharing for a while.
 * Handlers that lock the same rows make batches deadlock. A {@link Contest} then finds out what is
 * faster: one batch at a time, or none.
 */
final class Sharing {

  private static final Logger log = LoggerFactory.getLogger(Sharing.class);

  /**
   * The time after which the handlers of one turn are slow. Lanekeeper's own statements do not
   * count: single messages would load a busy database even more.
   */
  private static final Duration SLOW_TURN_THRESHOLD = Duration.ofSeconds(1);

  /** In a larger batch, the threshold applies to each this many messages. */
  private static final double MESSAGES_PER_THRESHOLD = 32;

  private static final Duration SUSPENSION = Duration.ofSeconds(10);

  /** Contention begins if a batch fails on a lock within this many batches after another one. */
  private static final int BATCHES_BETWEEN_DEADLOCKS = 100;

  private static final Duration CONTENTION_TIME = Duration.ofMinutes(5);

  /** If the one running batch takes longer, other groups continue without it. */
  private static final Duration MAX_WAIT = Duration.ofMillis(500);

  private final LongSupplier nanoTime;
  private @Nullable Contest contest;
  private long contentionEndsAt;
  private long resumesAt;
  private long batchesSinceDeadlock = BATCHES_BETWEEN_DEADLOCKS;
  private int runningBatches;
  private long lastBatchStart;
  private boolean hasLogged;

  Sharing(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.resumesAt = nanoTime.getAsLong();
  }

  /**
   * Takes the next turn, with up to the given number of messages. For a turn with messages, call
   * {@link #ended}.
   */
  synchronized Optional<Lanes.Turn> take(Lanes lanes, int maxBatch) {
    Optional<Lanes.Turn> turn =
        lanes.take(maxBatch > 1 && mayShare() && !lanes.isHalted() ? maxBatch : 1);
    if (turn.orElse(null) instanceof Lanes.Turn.Messages messages && messages.tasks().size() > 1) {
      runningBatches++;
      lastBatchStart = nanoTime.getAsLong();
    }
    return turn;
  }

  private boolean mayShare() {
    if (contest != null && nanoTime.getAsLong() - contentionEndsAt >= 0) {
      contest = null;
    }
    while (contest != null && contest.usesBatches() && runningBatches > 0) {
      long left = lastBatchStart + MAX_WAIT.toNanos() - nanoTime.getAsLong();
      if (left <= 0) {
        return false;
      }
      try {
        TimeUnit.NANOSECONDS.timedWait(this, left);
      } catch (InterruptedException stopped) {
        Thread.currentThread().interrupt();
        return false;
      }
    }
    return contest == null ? nanoTime.getAsLong() - resumesAt >= 0 : contest.usesBatches();
  }

  /** Records the end of a turn with the given number of messages. */
  synchronized void ended(int messages, Duration handlerTime, Outcome outcome) {
    long now = nanoTime.getAsLong();
    if (messages > 1) {
      runningBatches--;
      notifyAll();
    }
    if (contest != null) {
      contest.count(
          outcome instanceof Outcome.Split || outcome instanceof Outcome.TryAgain ? 0 : messages,
          now);
      return;
    }
    if (handlerTime.toNanos()
        > Math.max(1, messages / MESSAGES_PER_THRESHOLD) * SLOW_TURN_THRESHOLD.toNanos()) {
      resumesAt = now + SUSPENSION.toNanos();
    }
    // Without handler time, the lock was that of a group.
    if (outcome instanceof Outcome.Split split && split.isContended() && !handlerTime.isZero()) {
      deadlocked(now);
    } else if (messages > 1) {
      batchesSinceDeadlock++;
    }
  }

  private void deadlocked(long now) {
    if (batchesSinceDeadlock < BATCHES_BETWEEN_DEADLOCKS) {
      contest = new Contest(now);
      contentionEndsAt = now + CONTENTION_TIME.toNanos();
      log.atLevel(hasLogged ? Level.DEBUG : Level.INFO)
          .log(
              "batches deadlock, because the handler changes the same rows for different groups."
                  + " While that lasts, this worker runs one batch at a time, or none if that is faster");
      hasLogged = true;
    }
    batchesSinceDeadlock = 0;
  }
}
