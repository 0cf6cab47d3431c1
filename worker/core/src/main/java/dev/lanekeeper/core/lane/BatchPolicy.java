package dev.lanekeeper.core.lane;

import dev.lanekeeper.core.process.BatchLimits;
import dev.lanekeeper.core.process.Outcome;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Decides how many messages share a transaction, so that sharing never slows a consumer down.
 * Thread-safe.
 *
 * <p>Batches exceed their usual size while the handler is quick and succeeds, and every thread can
 * have a batch of that size. After a batch has run out of time, the next ones are small enough to
 * finish.
 *
 * <p>For example, at 200 ms for each message, a batch of 32 would hold its locks for over 6 s. It
 * runs out of time after 3 s, but a running call of the handler is never interrupted for this.
 *
 * <p>A slow handler delays all groups in its transaction, and suspends sharing for a while.
 * Handlers that lock the same rows make batches deadlock. A {@link Contest} then finds out what is
 * faster: one batch at a time, or none.
 */
final class BatchPolicy {

  private static final Logger log = LoggerFactory.getLogger(BatchPolicy.class);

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

  /** The time that the handlers of a grown batch should take at most. */
  private static final Duration MAX_HANDLER_TIME = Duration.ofMillis(500);

  private final AtomicInteger received = new AtomicInteger();
  private final BatchLimits limits;
  private final int handlers;
  private final LongSupplier nanoTime;
  private int size;
  private int ceiling;
  private @Nullable Contest contest;
  private long contentionEndsAt;
  private long resumesAt;
  private long batchesSinceDeadlock = BATCHES_BETWEEN_DEADLOCKS;
  private int runningBatches;
  private long lastBatchStart;
  private boolean hasLogged;

  BatchPolicy(BatchLimits limits, int handlers, LongSupplier nanoTime) {
    this.limits = limits;
    this.handlers = handlers;
    this.size = limits.usual();
    this.ceiling = limits.largest();
    this.nanoTime = nanoTime;
    this.resumesAt = nanoTime.getAsLong();
  }

  /** Adjusts the number of messages in all unfinished receives. */
  void addReceived(int change) {
    received.addAndGet(change);
  }

  /** Returns the most messages of the next batch. */
  synchronized int limit() {
    return Math.min(ceiling, Math.max(limits.usual(), Math.min(size, received.get() / handlers)));
  }

  /** Takes the next turn. For a turn with messages, call {@link #ended}. */
  synchronized Optional<Lanes.Turn> take(Lanes lanes) {
    int maxBatch = limit();
    Optional<Lanes.Turn> turn =
        lanes.take(maxBatch > 1 && mayShare() && !lanes.isHalted() ? maxBatch : 1);
    if (turn.orElse(null) instanceof Lanes.Turn.Messages messages && messages.tasks().size() > 1) {
      startBatch();
    }
    return turn;
  }

  /**
   * Returns the most messages of a transaction outside the lanes. Above 1, call {@link #endBatch}.
   */
  synchronized int begin() {
    int maxBatch = limit();
    if (maxBatch == 1 || !mayShare()) {
      return 1;
    }
    startBatch();
    return maxBatch;
  }

  private void startBatch() {
    runningBatches++;
    lastBatchStart = nanoTime.getAsLong();
  }

  synchronized void endBatch() {
    runningBatches--;
    notifyAll();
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
  synchronized void ended(int messages, HandlerClock.Usage usage, Outcome outcome) {
    if (messages > 1) {
      endBatch();
    }
    record(messages, usage, outcome);
  }

  /** Adapts the next batches to the time and the outcome of an attempt. */
  synchronized void record(int messages, HandlerClock.Usage usage, Outcome outcome) {
    resize(messages, usage, outcome);
    Duration handlerTime = usage.time();
    long now = nanoTime.getAsLong();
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

  private void resize(int messages, HandlerClock.Usage usage, Outcome outcome) {
    if (usage.hasRunOut() || (ceiling < limits.largest() && usage.calls() >= ceiling)) {
      long fitting = affordable(HandlerClock.MAX_SHARED_TIME.dividedBy(2), usage.calls(), usage);
      ceiling = Math.clamp(Math.min(fitting, 2L * ceiling), 1, limits.largest());
    }
    // Duplicates and held messages reach no handler, so they say nothing about its speed.
    int handled =
        switch (outcome) {
          case Outcome.WithDuplicates some -> messages - some.duplicates().size();
          case Outcome.Held _ -> 0;
          default -> messages;
        };
    if (outcome instanceof Outcome.Split) {
      size = limits.usual();
    } else if (messages >= limits.usual() && handled > 0) {
      // Slow growth keeps batches small if they often fail.
      int grown = Math.min(limits.largest(), Math.max(size, limits.usual()) + 1);
      size = (int) Math.min(grown, affordable(MAX_HANDLER_TIME, handled, usage));
    }
  }

  /** Returns how many messages fit into a time, at the speed of a turn. */
  private static long affordable(Duration time, int handled, HandlerClock.Usage usage) {
    return time.toNanos() * handled / Math.max(1, usage.time().toNanos());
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

  /**
   * Finds out whether batches or single messages have the higher throughput. It uses the faster
   * way, and tries the other for a second at growing intervals. Not thread-safe.
   */
  static final class Contest {

    private static final Duration ROUND = Duration.ofSeconds(1);
    private static final int MAX_ROUNDS_BETWEEN_TRIALS = 64;

    private boolean usesBatches = true;
    private int roundsBetweenTrials = 2;

    /** Zero during a trial. */
    private int roundsUntilTrial = roundsBetweenTrials;

    private double lastRate;
    private long roundStart;
    private long finished;

    Contest(long now) {
      this.roundStart = now;
    }

    boolean usesBatches() {
      return usesBatches;
    }

    /** Counts finished messages. */
    void count(int messages, long now) {
      finished += messages;
      if (now - roundStart < ROUND.toNanos()) {
        return;
      }
      double rate = (double) finished / (now - roundStart);
      if (roundsUntilTrial == 0) {
        endTrial(rate > lastRate);
      } else if (--roundsUntilTrial == 0) {
        usesBatches = !usesBatches;
      }
      lastRate = rate;
      roundStart = now;
      finished = 0;
    }

    private void endTrial(boolean wasFaster) {
      if (wasFaster) {
        roundsBetweenTrials = 2;
      } else {
        usesBatches = !usesBatches;
        roundsBetweenTrials = Math.min(4 * roundsBetweenTrials, MAX_ROUNDS_BETWEEN_TRIALS);
      }
      roundsUntilTrial = roundsBetweenTrials;
    }
  }
}
