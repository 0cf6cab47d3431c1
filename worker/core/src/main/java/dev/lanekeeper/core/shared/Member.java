package dev.lanekeeper.core.shared;

import dev.lanekeeper.core.gate.Gate;
import dev.lanekeeper.core.gate.Hindrance;
import dev.lanekeeper.core.store.consumer.PendingWork.Kind;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * What one consumer and its {@link SharedDatabase} know of each other. No method waits.
 * Thread-safe.
 */
public final class Member {
  /** A longer gap between two heartbeats shows a problem with this process or with the database. */
  private static final Duration MAX_STEADY_GAP = Duration.ofSeconds(3);

  private final AtomicLong changes = new AtomicLong();
  private final String consumerGroup;
  private final String id;
  private final Gate gate;
  private final LongSupplier nanoTime;
  private volatile Optional<Set<Kind>> work = Optional.empty();

  private volatile boolean isReceiving;
  private volatile boolean isCovered;
  private long lastBeat;
  private long steadySince;
  private boolean wasInterrupted;

  /**
   * @param consumerGroup the name under which the consumer's rows are stored
   * @param id the id of its row in the table {@code worker}
   * @param nanoTime a monotonic clock, in nanoseconds
   */
  public Member(String consumerGroup, String id, Gate gate, LongSupplier nanoTime) {
    this.gate = gate;
    this.consumerGroup = consumerGroup;
    this.id = id;
    this.nanoTime = nanoTime;
  }

  public String consumerGroup() {
    return consumerGroup;
  }

  public String id() {
    return id;
  }

  static List<String> consumerGroups(List<Member> members) {
    return members.stream().map(Member::consumerGroup).toList();
  }

  static List<String> ids(List<Member> members) {
    return members.stream().map(Member::id).toList();
  }

  /**
   * Returns whether there may be such work. If that is unknown, each task reports its own failure.
   */
  public boolean has(Kind kind) {
    return work.map(found -> found.contains(kind)).orElse(true);
  }

  void setWork(Optional<Set<Kind>> found) {
    work = found;
  }

  /** Returns a number that grows when a worker comes, goes or pauses, and after a failover. */
  public long changes() {
    return changes.get();
  }

  void countChange() {
    changes.incrementAndGet();
  }

  public Gate gate() {
    return gate;
  }

  boolean isPaused() {
    return gate.has(Hindrance.PAUSED);
  }

  /** Sets whether the consumer's row needs nothing but a new time each second. */
  public void setReceiving(boolean receiving) {
    isReceiving = receiving;
  }

  boolean isReceiving() {
    return isReceiving;
  }

  /** Returns whether the shared heartbeat keeps the consumer's row up to date. */
  public boolean isCovered() {
    return isCovered && isReceiving;
  }

  void setCovered(boolean covered) {
    isCovered = covered;
    if (covered) {
      countBeat();
    }
  }

  /** Forgets the gaps between the heartbeats so far. */
  public synchronized void beginBeats() {
    lastBeat = nanoTime.getAsLong();
    steadySince = lastBeat;
    wasInterrupted = false;
  }

  /** Notes that a heartbeat was written. */
  public synchronized void countBeat() {
    if (!isSteadyFor(Duration.ZERO)) {
      steadySince = nanoTime.getAsLong();
      wasInterrupted = true;
    }
    lastBeat = nanoTime.getAsLong();
  }

  /** Returns whether the heartbeats are on time, and have been for the given time. */
  public synchronized boolean isSteadyFor(Duration time) {
    long now = nanoTime.getAsLong();
    return now - lastBeat <= MAX_STEADY_GAP.toNanos() && now - steadySince >= time.toNanos();
  }

  /** Returns whether no heartbeat has been late. */
  public synchronized boolean wasAlwaysSteady() {
    return isSteadyFor(Duration.ZERO) && !wasInterrupted;
  }
}
