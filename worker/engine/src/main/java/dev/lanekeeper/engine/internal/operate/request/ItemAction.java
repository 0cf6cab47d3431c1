package dev.lanekeeper.engine.internal.operate.request;

import dev.lanekeeper.core.config.StoredAdvice;
import dev.lanekeeper.core.process.HandlerSlot;
import dev.lanekeeper.core.process.Outcome;
import java.time.Duration;

/**
 * Executes an operator's request, such as a redrive, on one item: a group, a dead letter or an
 * external call. Works in steps of at most one transaction of the handler. Implementations are
 * thread-safe.
 */
interface ItemAction {
  /** Performs the next step. Must be called outside a transaction. */
  StepResult step(ClaimedItem item, HandlerSlot slot);

  /** Returns the result of a step whose handler has timed out, from the outcome of its attempt. */
  default StepResult timedOut(ClaimedItem item, Outcome outcome) {
    return new Finished(ItemOutcome.failed("failed: " + StoredAdvice.HANDLER_TIMEOUT));
  }

  /** Called before an item's outcome is stored. */
  default void finished(ClaimedItem item, ItemOutcome outcome) {}

  /** The result of one step. */
  sealed interface StepResult {}

  /** The work on the item is finished. */
  record Finished(ItemOutcome outcome) implements StepResult {}

  /** The item needs another step after a delay. */
  record Continue(Duration delay) implements StepResult {}
}
