package dev.lanekeeper.core.lane;

import dev.lanekeeper.core.process.HandlerSlot;
import dev.lanekeeper.core.process.Outcome;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The slot of a {@link SideTask}. Its shared transaction follows the same {@link BatchPolicy} as
 * those of the lanes, because both run the same handler. Not thread-safe: another thread uses it
 * only after the attempt was abandoned.
 */
final class SideSlot implements HandlerSlot {
  private final HandlerSlot slot;
  private final HandlerClock clock;
  private final BatchPolicy batches;
  private final BooleanSupplier isHalted;
  private boolean countsAsBatch;
  private int messages;

  SideSlot(HandlerSlot slot, HandlerClock clock, BatchPolicy batches, BooleanSupplier isHalted) {
    this.slot = slot;
    this.clock = clock;
    this.batches = batches;
    this.isHalted = isHalted;
  }

  @Override
  public int batchLimit() {
    end();
    int limit = batches.begin();
    countsAsBatch = limit > 1;
    return limit;
  }

  @Override
  public Outcome attempt(int messages, Supplier<Outcome> attempt) {
    this.messages = messages;
    if (messages > 1) {
      clock.limit(isHalted);
    }
    Outcome outcome = attempt.get();
    batches.record(messages, clock.usage(), outcome);
    return outcome;
  }

  /** Ends the task. */
  void end() {
    if (countsAsBatch) {
      countsAsBatch = false;
      batches.endBatch();
    }
  }

  @Override
  public boolean abandon(Supplier<Outcome> ending) {
    return slot.abandon(() -> {
      Outcome outcome = ending.get();
      batches.record(messages, HandlerClock.Usage.NONE, outcome);
      return outcome;
    });
  }

  @Override
  public <T> T time(Callable<T> code) throws Exception {
    return clock.time(code);
  }

  @Override
  public void releaseConnection() {
    slot.releaseConnection();
  }

  @Override
  public void acquireConnection() {
    slot.acquireConnection();
  }
}
