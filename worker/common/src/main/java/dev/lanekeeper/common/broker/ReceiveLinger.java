package dev.lanekeeper.common.broker;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Lets messages that arrive quickly gather at one broker, so that they share a receive call and its
 * acknowledgement (ops/adr/0011). Thread-safe.
 *
 * <p>Each small response makes one later call wait. The starts follow the clock, not the handlers,
 * so a slow message delays no other queue. Each large response frees a waiting call, so a backlog
 * soon has all of them.
 *
 * <p>A consumer asks for its next call when it has settled a response. It is <i>behind</i> if that
 * mostly takes longer than the usual interval. Longer waits then free saturated processors.
 * Saturation alone is no reason for them: a JIT compiler can fill a core while the consumer keeps
 * up.
 *
 * <p>A response locks its queues until it is settled, so they can miss a call. They then get an
 * extra call at once, unless the consumer is behind or the processors are saturated.
 */
public final class ReceiveLinger {
  /**
   * The longest times for which messages gather. Immutable.
   *
   * @param overloaded applies while the consumer is behind, and the processors are fully used
   */
  public record Intervals(Duration usual, Duration overloaded) {
    public static final Intervals DEFAULT =
        new Intervals(Duration.ofMillis(20), Duration.ofMillis(50));

    /** Returns one limit for every load. With zero, no call waits. */
    public static Intervals atMost(Duration limit) {
      return new Intervals(limit, limit);
    }
  }

  /** Below this rate, less than one message arrives within an interval. */
  private static final int MIN_MESSAGES_PER_SECOND = 50;

  private static final long SECOND_NANOS = Duration.ofSeconds(1).toNanos();

  private final Intervals intervals;
  private final LongSupplier nanoTime;
  private final BiConsumer<Duration, Runnable> timer;
  private final BooleanSupplier isSaturated;
  private final Deque<Long> lastArrivals = new ArrayDeque<>();
  private final Deque<CompletableFuture<Boolean>> waiting = new ArrayDeque<>();

  /** When the small responses arrived that are not settled yet. */
  private final Deque<Long> unsettled = new ArrayDeque<>();

  /** One bit for each of the last small responses, which is set if it was settled late. */
  private int lateResponses;

  private long lastStart;
  private long lastPacedStart;
  private boolean isTimerSet;

  /**
   * Creates the linger of one broker.
   *
   * @param timer runs a task after a delay
   * @param isSaturated whether the processors are fully used
   */
  public ReceiveLinger(
      Intervals intervals,
      LongSupplier nanoTime,
      BiConsumer<Duration, Runnable> timer,
      BooleanSupplier isSaturated) {
    this.intervals = intervals;
    this.nanoTime = nanoTime;
    this.timer = timer;
    this.isSaturated = isSaturated;
    this.lastStart = nanoTime.getAsLong();
    this.lastPacedStart = lastStart;
  }

  /** Returns a future that completes when a receive call may start. */
  public CompletableFuture<Boolean> nextStart() {
    CompletableFuture<Boolean> start = new CompletableFuture<>();
    synchronized (this) {
      Long arrival = unsettled.pollFirst();
      if (arrival != null) {
        recordSettled(arrival);
      }
      if (arrival == null || needsExtraCall(arrival)) {
        lastStart = nanoTime.getAsLong();
        return CompletableFuture.completedFuture(true);
      }
      waiting.addLast(start);
    }
    startCalls(0);
    return start;
  }

  private void recordSettled(long arrival) {
    boolean isLate = nanoTime.getAsLong() - arrival > intervals.usual().toNanos();
    lateResponses = (lateResponses << 1) | (isLate ? 1 : 0);
  }

  private boolean isBehind() {
    return Integer.bitCount(lateResponses) > Integer.SIZE / 2;
  }

  /**
   * A response locks its queues until it is settled. If they have missed a call, their messages
   * should not gather for a second interval, unless extra calls would be frequent or lack
   * processors.
   */
  private boolean needsExtraCall(long arrival) {
    return lastPacedStart - arrival > 0 && !isBehind() && !isSaturated.getAsBoolean();
  }

  /**
   * Records a response of the broker.
   *
   * @param isLarge whether the broker may have had further messages
   */
  public void received(int messages, boolean isLarge) {
    synchronized (this) {
      for (int i = 0; i < messages; i++) {
        lastArrivals.addLast(nanoTime.getAsLong());
        if (lastArrivals.size() > MIN_MESSAGES_PER_SECOND) {
          lastArrivals.removeFirst();
        }
      }
      if (messages > 0 && !isLarge && arriveQuickly()) {
        unsettled.addLast(nanoTime.getAsLong());
      }
    }
    if (isLarge) {
      startCalls(1);
    }
  }

  private boolean arriveQuickly() {
    return lastArrivals.size() == MIN_MESSAGES_PER_SECOND
        && nanoTime.getAsLong() - lastArrivals.getFirst() < SECOND_NANOS;
  }

  /** Starts the given number of waiting calls and those that are due, outside the lock. */
  private void startCalls(int atLeast) {
    List<CompletableFuture<Boolean>> started = new ArrayList<>();
    synchronized (this) {
      while (!waiting.isEmpty()) {
        long left = started.size() < atLeast ? 0 : nanosUntilStart();
        if (left > 0) {
          setTimer(Duration.ofNanos(left));
          break;
        }
        lastStart = nanoTime.getAsLong();
        lastPacedStart = lastStart;
        started.add(waiting.removeFirst());
      }
    }
    started.forEach(start -> start.complete(true));
  }

  private long nanosUntilStart() {
    if (!arriveQuickly()) {
      return 0;
    }
    // Always ask for the load, which is measured between two requests.
    boolean isOverloaded = isSaturated.getAsBoolean() && isBehind();
    Duration interval = isOverloaded ? intervals.overloaded() : intervals.usual();
    return lastStart + interval.toNanos() - nanoTime.getAsLong();
  }

  private void setTimer(Duration delay) {
    if (!isTimerSet) {
      isTimerSet = true;
      timer.accept(delay, this::onTimer);
    }
  }

  private void onTimer() {
    synchronized (this) {
      isTimerSet = false;
    }
    startCalls(0);
  }
}
