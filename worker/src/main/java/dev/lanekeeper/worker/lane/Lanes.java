package dev.lanekeeper.worker.lane;

import dev.lanekeeper.worker.process.Outcome;
import dev.lanekeeper.worker.store.GroupKey;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The lanes of this process, and the queue of those that are ready. A lane exists only while its
 * group has work. One thread owns it from {@link #take} until {@link #end}, {@link #sleep} or
 * {@link #makeReady}. Callers must schedule one run for each lane that they make ready.
 * Thread-safe.
 */
final class Lanes {
  private final Function<GroupKey, LaneTask> drain;
  private final LongSupplier nanoTime;
  private final Map<GroupKey, Lane> lanes = new HashMap<>();
  private final Deque<GroupKey> ready = new ArrayDeque<>();
  private final int maxShared;
  private boolean stopping;
  private boolean paused;

  /**
   * @param maxShared how many tasks may share a transaction, and how many lanes may be taken at
   *     once
   * @param drain makes the task that processes a group's held messages
   * @param nanoTime a monotonic clock, in nanoseconds
   */
  Lanes(int maxShared, Function<GroupKey, LaneTask> drain, LongSupplier nanoTime) {
    this.maxShared = maxShared;
    this.drain = drain;
    this.nanoTime = nanoTime;
  }

  /** The result of ending a task: whether the lane continues, and the tasks that end with it. */
  record End(boolean laneContinues, List<LaneTask> cancelled) {}

  /**
   * Puts tasks into their lanes, all of them before the first lane can be taken.
   *
   * @return the number of lanes that became ready
   */
  synchronized int add(List<LaneTask> tasks) {
    int opened = 0;
    for (LaneTask task : tasks) {
      Lane lane = lanes.get(task.key());
      if (lane == null) {
        lane = new Lane();
        lanes.put(task.key(), lane);
        ready.addLast(task.key());
        opened++;
      }
      lane.add(task, nanoTime.getAsLong());
    }
    return opened;
  }

  /**
   * Opens a lane for a group's held messages, unless it has one. Returns the number of new lanes.
   */
  synchronized int addDrain(GroupKey key) {
    return isHalted() || lanes.containsKey(key) ? 0 : add(List.of(drain.apply(key)));
  }

  /** Puts a taken lane at the end of the ready queue. */
  synchronized void makeReady(GroupKey key) {
    ready.addLast(key);
  }

  /**
   * Takes the first ready lane, if there is one, and the next ones that may share its transaction.
   */
  synchronized List<GroupKey> take() {
    List<GroupKey> taken = new ArrayList<>();
    do {
      GroupKey next = ready.pollFirst();
      if (next == null) {
        return taken; // Another thread took the lane for its shared transaction.
      }
      taken.add(next);
    } while (taken.size() < maxShared
        && isShareable(taken.get(0))
        && isShareable(ready.peekFirst()));
    return taken;
  }

  private boolean isShareable(@Nullable GroupKey key) {
    return key != null && lane(key).current().shareable().isPresent();
  }

  /**
   * Returns the first task of each taken lane, then later tasks that may share their transaction.
   */
  synchronized List<LaneTask> next(List<GroupKey> taken) {
    return Stream.concat(
            taken.stream().map(key -> lane(key).current()),
            taken.stream().flatMap(key -> lane(key).shareable().skip(1)))
        .limit(maxShared)
        .toList();
  }

  /** Takes this lane. Returns false if another thread has taken it. */
  synchronized boolean take(GroupKey key) {
    return ready.removeLastOccurrence(key);
  }

  /** Returns the first task of a taken lane. */
  synchronized LaneTask current(GroupKey key) {
    return lane(key).current();
  }

  /**
   * Lets a lane that was taken sleep, so that its message is tried again later.
   *
   * @return false if the lanes are stopped or paused
   */
  synchronized boolean sleep(GroupKey key, Duration delay) {
    if (isHalted()) {
      return false;
    }
    lane(key).sleep(nanoTime.getAsLong() + delay.toNanos());
    return true;
  }

  /** Makes a sleeping lane ready, and returns whether it was sleeping. */
  synchronized boolean wake(GroupKey key) {
    Lane lane = lanes.get(key);
    boolean slept = lane != null && lane.wake();
    if (slept) {
      ready.addLast(key);
    }
    return slept;
  }

  /** Removes the current task. If it returns to the broker, also removes the later deliveries. */
  synchronized End end(LaneTask task, Outcome outcome) {
    GroupKey key = task.key();
    Lane lane = lane(key);
    lane.removeCurrent();
    boolean goesBack = task.isDelivered() && outcome instanceof Outcome.Nothing;
    List<LaneTask> cancelled = goesBack ? lane.removeDelivered() : List.of();
    if (outcome instanceof Outcome.Settled settled && settled.moreMayFollow()) {
      lane.addFirst(drain.apply(key), nanoTime.getAsLong());
    }
    if (lane.isEmpty()) {
      lanes.remove(key);
      notifyAll();
    }
    return new End(!lane.isEmpty(), cancelled);
  }

  private Lane lane(GroupKey key) {
    Lane lane = lanes.get(key);
    if (lane == null) {
      throw new IllegalStateException("a pass for a group without a lane: " + key);
    }
    return lane;
  }

  /** Halts all lanes, and returns the number of sleeping lanes that became ready. */
  synchronized int stop() {
    stopping = true;
    return wakeAll();
  }

  /** Halts the lanes like {@link #stop}, until {@link #resume} is called. */
  synchronized int pause() {
    paused = true;
    return wakeAll();
  }

  synchronized void resume() {
    paused = false;
  }

  synchronized boolean isHalted() {
    return stopping || paused;
  }

  private int wakeAll() {
    int woken = 0;
    for (GroupKey key : lanes.keySet()) {
      if (wake(key)) {
        woken++;
      }
    }
    return woken;
  }

  synchronized int size() {
    return lanes.size();
  }

  /** Returns the lanes whose first messages have waited longest, in descending order. */
  synchronized List<LaneView> slowest(int limit) {
    long now = nanoTime.getAsLong();
    return lanes.entrySet().stream()
        .map(entry -> entry.getValue().view(entry.getKey(), now))
        .sorted(Comparator.comparing(LaneView::waited).reversed())
        .limit(limit)
        .toList();
  }

  /** Waits until no lane is left. Returns false after the time limit. */
  synchronized boolean awaitNone(Duration limit) throws InterruptedException {
    long deadline = nanoTime.getAsLong() + limit.toNanos();
    while (!lanes.isEmpty()) {
      long left = TimeUnit.NANOSECONDS.toMillis(deadline - nanoTime.getAsLong());
      if (left <= 0) {
        return false;
      }
      wait(left);
    }
    return true;
  }
}
