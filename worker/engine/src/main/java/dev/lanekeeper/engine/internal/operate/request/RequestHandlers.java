package dev.lanekeeper.engine.internal.operate.request;

import dev.lanekeeper.core.lane.LaneScheduler;
import dev.lanekeeper.core.lane.LocalTasks;
import dev.lanekeeper.core.lane.SideTask;
import dev.lanekeeper.core.process.BatchLimits;
import dev.lanekeeper.core.process.FailureRun;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Where a process runs the steps of requests. Immutable.
 *
 * @param concurrency how many groups of one request it processes at once
 * @param executors returns the executor for the steps of one request
 * @param isPaused whether it must release its items after their current messages
 * @param isInDoubt whether its handler may be broken, so that other workers should do the work
 */
public record RequestHandlers(
    int concurrency,
    Function<BatchLimits, Consumer<SideTask>> executors,
    BooleanSupplier isPaused,
    BooleanSupplier isInDoubt) {
  /** Returns the handlers of a worker, which requests share with new messages. */
  public static RequestHandlers of(
      LaneScheduler lanes, FailureRun failures, BooleanSupplier isPaused) {
    return new RequestHandlers(
        lanes.sideTasks().concurrency(),
        _ -> lanes.sideTasks()::execute,
        () -> isPaused.getAsBoolean() || lanes.isHalted(),
        failures::isInDoubt);
  }

  /** Returns those of a command, which does not know what concurrency the handler allows. */
  static RequestHandlers oneAtATime(Executor threads, LongSupplier nanoTime) {
    return new RequestHandlers(
        1, limits -> new LocalTasks(threads, limits, nanoTime)::execute, () -> false, () -> false);
  }
}
