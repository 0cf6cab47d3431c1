package dev.lanekeeper.worker.lane;

import dev.lanekeeper.worker.store.GroupKey;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A message group while this process works on it: its tasks in the order of their arrival. Not
 * thread-safe: {@link Lanes} guards it.
 */
final class Lane {
  private final Deque<Arrived> waiting = new ArrayDeque<>();
  private boolean sleeping;
  private long until;

  /** A task with its arrival time, in nanoseconds of the monotonic clock. */
  private record Arrived(LaneTask task, long at) {}

  void add(LaneTask task, long now) {
    waiting.addLast(new Arrived(task, now));
  }

  void addFirst(LaneTask task, long now) {
    waiting.addFirst(new Arrived(task, now));
  }

  LaneTask current() {
    return waiting.getFirst().task();
  }

  /** Returns the leading tasks that may share a transaction. */
  Stream<LaneTask> shareable() {
    return waiting.stream().map(Arrived::task).takeWhile(task -> task.shareable().isPresent());
  }

  void removeCurrent() {
    waiting.removeFirst();
  }

  List<LaneTask> removeDelivered() {
    List<LaneTask> delivered =
        waiting.stream().map(Arrived::task).filter(LaneTask::isDelivered).toList();
    waiting.removeIf(arrived -> arrived.task().isDelivered());
    return delivered;
  }

  LaneView view(GroupKey key, long now) {
    Arrived head = waiting.getFirst();
    return new LaneView(
        key,
        Duration.ofNanos(now - head.at()),
        head.task().number(),
        sleeping ? Optional.of(Duration.ofNanos(Math.max(0, until - now))) : Optional.empty(),
        waiting.size() - 1);
  }

  boolean isEmpty() {
    return waiting.isEmpty();
  }

  /**
   * Marks the lane as waiting for a retry.
   *
   * @param until the time of the retry, in nanoseconds of the monotonic clock
   */
  void sleep(long until) {
    sleeping = true;
    this.until = until;
  }

  /** Wakes the lane. Returns false if another thread has already woken it. */
  boolean wake() {
    boolean slept = sleeping;
    sleeping = false;
    return slept;
  }
}
