package dev.lanekeeper.core.lane;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Runs {@link SideTask}s on the threads and connections of the lanes, within their rate limit. They
 * leave one handler free, so that a new message starts at once. Under load, they queue up with the
 * lanes' turns, which then get at least half of the starts. Thread-safe.
 */
public final class SideTasks {
  private final Deque<SideTask> waiting = new ArrayDeque<>();
  private final WorkerPool pool;
  private final Throttle throttle;
  private final int concurrency;
  private int started;

  SideTasks(WorkerPool pool, Throttle throttle, int handlers) {
    this.pool = pool;
    this.throttle = throttle;
    this.concurrency = Math.max(1, handlers - 1);
  }

  /** Returns how many tasks run at once. */
  public int concurrency() {
    return concurrency;
  }

  /** Runs a task after those that were submitted earlier have started. */
  public synchronized void execute(SideTask task) {
    waiting.addLast(task);
    startNext();
  }

  private synchronized void ended() {
    started--;
    startNext();
  }

  private void startNext() {
    if (started < concurrency && !waiting.isEmpty()) {
      SideTask task = waiting.removeFirst();
      started++;
      pool.execute(slot -> run(task, slot));
    }
  }

  private void run(SideTask task, WorkerPool.Slot slot) {
    slot.onAbandon(ending ->
        pool.execute(_ -> {
          task.timedOut(ending.get());
          ended();
        }));
    if (throttle.awaitStart(slot)) {
      task.run(slot);
    } else {
      task.skip();
    }
    ended();
  }
}
