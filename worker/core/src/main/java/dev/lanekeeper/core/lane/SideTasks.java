package dev.lanekeeper.core.lane;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.BooleanSupplier;

/**
 * Runs {@link SideTask}s on the threads and connections of the lanes, within their rate limit. They
 * leave one handler free, so that a new message starts at once. Under load, they queue up with the
 * lanes' turns, which then get at least half of the starts. Thread-safe.
 */
public final class SideTasks {
  private final Deque<SideTask> waiting = new ArrayDeque<>();
  private final WorkerPool pool;
  private final Throttle throttle;
  private final BatchPolicy batches;
  private final BooleanSupplier isHalted;
  private final int concurrency;
  private int started;

  SideTasks(
      WorkerPool pool,
      Throttle throttle,
      BatchPolicy batches,
      BooleanSupplier isHalted,
      int handlers) {
    this.pool = pool;
    this.throttle = throttle;
    this.batches = batches;
    this.isHalted = isHalted;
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

  private void run(SideTask task, WorkerPool.Slot pooled) {
    SideSlot slot = new SideSlot(pooled, pooled.clock(), batches, isHalted);
    pooled.onAbandon(ending ->
        pool.execute(_ -> {
          slot.end();
          task.timedOut(ending.get());
          ended();
        }));
    if (throttle.awaitStart(slot)) {
      task.run(slot);
      slot.end();
    } else {
      task.skip();
    }
    ended();
  }
}
