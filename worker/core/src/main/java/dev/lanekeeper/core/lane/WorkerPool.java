package dev.lanekeeper.core.lane;

import dev.lanekeeper.common.jdbc.ConnectionKeeper;
import dev.lanekeeper.core.process.HandlerSlot;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.process.failure.AbandonedAttemptError;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The threads that run attempts. Each attempt also holds a permit for a database connection, except
 * while it calls another service. If a handler times out, its attempt is abandoned and its thread
 * is replaced, unless the concurrency must never be exceeded. Thread-safe.
 */
final class WorkerPool {

  private final ThreadPoolExecutor threads;

  private final Capacity capacity;
  private final LaneSettings settings;
  private final LongSupplier nanoTime;
  private final Consumer<Throwable> onFatal;

  /**
   * Creates the pool.
   *
   * @param threads a dedicated executor, whose size is the concurrency
   * @param onFatal receives the exceptions of tasks
   */
  WorkerPool(
      ThreadPoolExecutor threads,
      Capacity capacity,
      LaneSettings settings,
      LongSupplier nanoTime,
      Consumer<Throwable> onFatal) {
    this.threads = threads;

    this.capacity = capacity;
    this.settings = settings;
    this.nanoTime = nanoTime;
    this.onFatal = onFatal;
  }

  /** Runs a task as soon as a thread and a connection are free. */
  void execute(Consumer<Slot> task) {
    capacity.enqueue();
    threads.execute(new Job(task));
  }

  private final class Job implements Runnable {
    private final Consumer<Slot> task;
    private Slot slot = new Slot();

    Job(Consumer<Slot> task) {
      this.task = task;
    }

    @Override
    public void run() {
      capacity.start();
      try {
        if (settings.keepsConnections() && capacity.hasBacklog()) {
          runWithSuccessors();
        } else {
          task.accept(slot);
        }
        slot.free();
      } catch (AbandonedAttemptError returnedLate) {
        resize(-1);
      } catch (Throwable failure) {
        slot.free();
        onFatal.accept(failure);
      }
    }

    /** Passes the connection, together with its permit, to the tasks that are waiting. */
    private void runWithSuccessors() {
      try (ConnectionKeeper keeper = ConnectionKeeper.open()) {
        task.accept(slot);
        while (keeper.canContinue()
            && capacity.hasBacklog()
            && !Thread.currentThread().isInterrupted()
            && threads.getQueue().poll() instanceof Job next) {
          capacity.startSuccessor();
          slot = next.slot;
          next.task.accept(slot);
        }
      }
    }
  }

  private synchronized void resize(int change) {
    int size = threads.getCorePoolSize() + change;
    threads.setMaximumPoolSize(Math.max(size, threads.getCorePoolSize()));
    threads.setCorePoolSize(size);
    threads.setMaximumPoolSize(size);
  }

  /**
   * The thread and connection permit of one task. The task's own thread uses this object. The
   * watchdog thread, which abandons attempts that time out, uses it only while the task is inside a
   * handler.
   */
  final class Slot implements HandlerSlot {

    private final HandlerClock clock = new HandlerClock(nanoTime);
    private boolean hasConnection = true;
    private boolean abandoned;

    private Consumer<Supplier<Outcome>> takeOver = _ -> {};

    /** Sets the action that passes the task's work to another thread if the attempt times out. */
    void onAbandon(Consumer<Supplier<Outcome>> action) {
      takeOver = action;
    }

    HandlerClock clock() {
      return clock;
    }

    @Override
    public <T> T time(Callable<T> code) throws Exception {
      return clock.time(code);
    }

    @Override
    public void releaseConnection() {
      ConnectionKeeper.giveBack();
      hasConnection = false;
      capacity.releaseConnection();
    }

    @Override
    public void acquireConnection() {
      if (!abandoned) {
        capacity.acquireConnection();
        hasConnection = true;
      }
    }

    @Override
    public boolean abandon(Supplier<Outcome> ending) {
      if (!settings.replacesHangingCalls()) {
        return false;
      }
      abandoned = true;
      resize(1);
      free();
      takeOver.accept(ending);
      return true;
    }

    private void free() {
      if (hasConnection) {
        capacity.releaseConnection();
      }
      capacity.end();
    }
  }
}
