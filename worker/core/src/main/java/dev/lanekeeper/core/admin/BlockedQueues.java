package dev.lanekeeper.core.admin;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Detects blocked queues by comparing readings of the backlog. A queue is blocked if it has
 * messages, and its offset has not advanced for longer than a dead consumer's lease (the broker's
 * reservation of a message) can last. Thread-safe.
 */
public final class BlockedQueues {

  /**
   * The extra time for which a killed consumer's messages can stay reserved. RocketMQ's proxy keeps
   * extending their leases for two more minutes, and checks them only periodically.
   */
  private static final Duration DEAD_CONSUMER_DELAY = Duration.ofMinutes(3);

  /** Notified once when a queue becomes blocked, and once when it advances again. */
  public interface Listener {
    void blocked(QueueState queue, Duration since);

    void unblocked(QueueState queue, Duration after);
  }

  private static final class Progress {
    private long acknowledged;
    private long since;
    private boolean blocked;
  }

  private final Duration blockedThreshold;
  private final LongSupplier nanoTime;
  private final Listener listener;
  private final Map<String, Progress> queues = new HashMap<>();
  private int blocked;

  /**
   * Creates the detector.
   *
   * @param invisibleTime how long the broker reserves a message for a consumer
   * @param nanoTime a monotonic clock, in nanoseconds
   */
  public BlockedQueues(Duration invisibleTime, LongSupplier nanoTime, Listener listener) {
    this.blockedThreshold = invisibleTime.plus(DEAD_CONSUMER_DELAY);
    this.nanoTime = nanoTime;
    this.listener = listener;
  }

  /** Compares a new reading with the previous one, and notifies the listener of changes. */
  public synchronized void update(List<QueueState> states) {
    updateSome(states);
    queues.keySet().retainAll(states.stream().map(QueueState::name).collect(Collectors.toSet()));
  }

  /** Like {@link #update}, but remembers the progress of the queues that the reading lacks. */
  synchronized void updateSome(List<QueueState> states) {
    long now = nanoTime.getAsLong();
    blocked = 0;
    for (QueueState state : states) {
      if (update(state, now).blocked) {
        blocked++;
      }
    }
  }

  private Progress update(QueueState state, long now) {
    Progress progress = queues.get(state.name());
    boolean moved = progress == null || progress.acknowledged != state.consumerOffset();
    if (progress == null) {
      progress = new Progress();
      queues.put(state.name(), progress);
    }
    Duration unchangedFor = moved ? Duration.ZERO : Duration.ofNanos(now - progress.since);
    if (moved || state.backlog() == 0) {
      if (progress.blocked) {
        listener.unblocked(state, Duration.ofNanos(now - progress.since));
      }
      progress.acknowledged = state.consumerOffset();
      progress.since = now;
      progress.blocked = false;
    } else if (!progress.blocked && unchangedFor.compareTo(blockedThreshold) > 0) {
      progress.blocked = true;
      listener.blocked(state, unchangedFor);
    }
    return progress;
  }

  /**
   * Resets the time without progress of each queue that is not blocked yet, so that a known outage
   * does not make a queue count as blocked.
   */
  public synchronized void restartTimers() {
    long now = nanoTime.getAsLong();
    for (Progress progress : queues.values()) {
      if (!progress.blocked) {
        progress.since = now;
      }
    }
  }

  /** Returns the number of blocked queues in the last reading. */
  public synchronized int blocked() {
    return blocked;
  }
}
