package dev.lanekeeper.core.lane;

import dev.lanekeeper.core.process.BatchLimits;
import dev.lanekeeper.core.process.HandlerSlot;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/**
 * Runs {@link SideTask}s in a process without lanes, such as a command. Their batches have the same
 * limits as in a worker. Thread-safe.
 */
public final class LocalTasks {
  private final Executor threads;
  private final BatchPolicy batches;
  private final LongSupplier nanoTime;

  public LocalTasks(Executor threads, BatchLimits limits, LongSupplier nanoTime) {
    this.threads = threads;
    this.batches = new BatchPolicy(limits, 1, nanoTime);
    this.nanoTime = nanoTime;
  }

  public void execute(SideTask task) {
    threads.execute(() -> {
      HandlerClock clock = new HandlerClock(nanoTime);
      SideSlot slot = new SideSlot(HandlerSlot.NONE, clock, batches, () -> false);
      task.run(slot);
      slot.end();
    });
  }
}
