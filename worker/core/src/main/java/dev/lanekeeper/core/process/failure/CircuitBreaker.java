package dev.lanekeeper.core.process.failure;

import dev.lanekeeper.core.gate.Gate;
import dev.lanekeeper.core.gate.Hindrance;
import dev.lanekeeper.core.store.GroupKey;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Detects an outage of either receiving or processing messages. The breaker opens when failures
 * continue for a configured time without a success, and one success closes it. Thread-safe.
 */
public final class CircuitBreaker {

  /** The two sides of a worker, which fail independently. */
  public enum Side {
    /** Receiving from the broker. */
    RECEIVING(Hindrance.BROKER_OUTAGE),
    /**
     * Processing messages and committing their results, which needs the database and the services
     * that handlers call.
     */
    SETTLING(Hindrance.PROCESSING_OUTAGE);

    private final Hindrance outage;

    Side(Hindrance outage) {
      this.outage = outage;
    }

    public Hindrance outage() {
      return outage;
    }
  }

  /** Observes the start and the end of each outage. */
  public interface Listener {
    Listener NONE = new Listener() {};

    default void began(Side side, Duration failing, Throwable cause) {}

    default void ended(Side side, Duration length) {}
  }

  private final Side side;
  private final Gate gate;
  private final Duration threshold;
  private final LongSupplier nanoTime;
  private final Listener listener;
  private volatile boolean failing;

  private volatile long failures;
  private final FailureStreak streak;
  private final FailureStreak serviceStreak;
  private @Nullable GroupKey lastFailedGroup;
  private OptionalLong lastServiceFailure = OptionalLong.empty();
  private boolean held;
  private boolean hasPendingSuccess;
  private long since;

  /**
   * @param threshold how long failures must continue before the breaker opens
   * @param nanoTime a monotonic clock, in nanoseconds
   */
  public CircuitBreaker(
      Side side, Gate gate, Duration threshold, LongSupplier nanoTime, Listener listener) {
    this.gate = gate;
    this.side = side;
    this.threshold = threshold;
    this.nanoTime = nanoTime;
    this.listener = listener;
    this.streak = new FailureStreak(nanoTime);
    this.serviceStreak = new FailureStreak(nanoTime);
  }

  /** Returns a breaker for commands and tests, which have no receiver to pause. */
  public static CircuitBreaker neverOpen() {
    return new CircuitBreaker(
        Side.SETTLING, new Gate(), Duration.ofDays(1), () -> 0, Listener.NONE);
  }

  /**
   * Reports the results of a periodic database task, so that an outage is detected even if no
   * messages arrive. The task's failures can open the breaker. Its successes cannot close the
   * breaker, because the services that handlers call may still be down. Used by one thread.
   */
  public final class TaskReporter {
    private final FailureStreak taskStreak = new FailureStreak(nanoTime);

    private TaskReporter() {}

    /** Records a failure of the task that may indicate an outage. */
    public void failed(Throwable cause) {
      if (report(taskStreak.failed(false), cause)) {
        taskStreak.end();
      }
    }

    public void succeeded() {
      taskStreak.end();
    }
  }

  /** Creates a reporter for one periodic task. */
  public TaskReporter taskReporter() {
    return new TaskReporter();
  }

  public boolean isOpen() {
    return gate.has(side.outage());
  }

  public long failures() {
    return failures;
  }

  /** Records a failure that may indicate an outage. */
  public synchronized void failed(Throwable cause) {
    failing = true;
    report(streak.failed(isOpen()), cause);
  }

  /**
   * Records that a service of the handler is unavailable. A single group can depend on a service of
   * its own, so only failures that alternate between groups count. They must last for the threshold
   * during a trial too, so that healthy groups have time to succeed.
   */
  public synchronized void serviceFailed(GroupKey group, Throwable cause) {
    failing = true;
    boolean isAnotherGroup = lastFailedGroup != null && !lastFailedGroup.equals(group);
    lastFailedGroup = group;
    Duration length = isAnotherGroup ? serviceStreak.failed(false) : Duration.ZERO;
    if (isAnotherGroup && length.compareTo(threshold) >= 0) {
      lastServiceFailure = OptionalLong.of(nanoTime.getAsLong());
      report(length, cause);
    }
  }

  /** Returns the time since a service last failed, if that has caused or prolonged the outage. */
  public synchronized Optional<Duration> sinceServiceFailure() {
    return lastServiceFailure.stream()
        .mapToObj(time -> Duration.ofNanos(nanoTime.getAsLong() - time))
        .findFirst();
  }

  /**
   * Counts a failure, opens the breaker if failures have lasted long enough, and returns whether
   * the breaker is open.
   */
  private synchronized boolean report(Duration length, Throwable cause) {
    failures++;
    if (!isOpen() && length.compareTo(threshold) >= 0) {
      gate.set(side.outage(), true);
      failing = true;
      since = nanoTime.getAsLong() - length.toNanos();
      listener.began(side, length.truncatedTo(ChronoUnit.MILLIS), cause);
    }
    return isOpen();
  }

  /** Records a success. */
  public void succeeded() {
    if (failing) {
      end();
    }
  }

  /**
   * Keeps the breaker open until {@link #release} is called. Otherwise a message that succeeds
   * while receiving is paused would close the breaker, and the paused worker would report itself as
   * ready.
   *
   * @return false if the breaker has already closed
   */
  public synchronized boolean hold() {
    held = isOpen();
    hasPendingSuccess = false;
    return isOpen();
  }

  /** Returns whether a success occurred while the breaker was held open, and clears that flag. */
  public synchronized boolean takePendingSuccess() {
    boolean succeeded = hasPendingSuccess;
    hasPendingSuccess = false;
    return succeeded;
  }

  /**
   * Lets the next success close the breaker. Closes it now if a success occurred while it was held
   * open.
   */
  public synchronized void release() {
    held = false;
    serviceStreak.end();
    if (takePendingSuccess()) {
      end();
    }
  }

  private synchronized void end() {
    if (held) {
      hasPendingSuccess = true;
      return;
    }
    if (isOpen()) {
      Duration length = Duration.ofNanos(nanoTime.getAsLong() - since);
      listener.ended(side, length.truncatedTo(ChronoUnit.MILLIS));
    }
    gate.set(side.outage(), false);
    failing = false;
    streak.end();
    serviceStreak.end();
    lastFailedGroup = null;
    lastServiceFailure = OptionalLong.empty();
  }

  /** A period of consecutive failures. Not thread-safe. */
  private static final class FailureStreak {
    /** The maximum time between two failures that count as one continuous series of failures. */
    private static final Duration MAX_INTERVAL = Duration.ofMinutes(1);

    private final LongSupplier nanoTime;
    private boolean active;
    private long since;
    private long lastFailure;

    FailureStreak(LongSupplier nanoTime) {
      this.nanoTime = nanoTime;
    }

    /**
     * Records a failure, and returns the duration of the streak.
     *
     * @param ignoreInterval whether to continue the streak however old its last failure is
     */
    Duration failed(boolean ignoreInterval) {
      long now = nanoTime.getAsLong();
      boolean continuesStreak =
          active && (ignoreInterval || now - lastFailure <= MAX_INTERVAL.toNanos());
      lastFailure = now;
      if (!continuesStreak) {
        active = true;
        since = now;
      }
      return length();
    }

    /** Ends the streak. */
    void end() {
      active = false;
    }

    Duration length() {
      return active ? Duration.ofNanos(nanoTime.getAsLong() - since) : Duration.ZERO;
    }
  }
}
