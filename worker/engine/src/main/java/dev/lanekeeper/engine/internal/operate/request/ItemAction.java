package dev.lanekeeper.engine.internal.operate.request;

import java.time.Duration;
import java.util.OptionalLong;
import org.jdbi.v3.core.Handle;

/**
 * Executes an operator's request, such as a redrive, on one item: a group, a dead letter or an
 * external call. Works in steps of at most one message. Implementations are thread-safe.
 */
interface ItemAction {
  /** Performs the next step. Must be called outside a transaction. */
  StepResult step(ItemContext context);

  /** The result of one step. */
  sealed interface StepResult {}

  /** The work on the item is finished. */
  record Finished(ItemOutcome outcome) implements StepResult {}

  /** The item needs another step after a delay. */
  record Continue(Duration delay) implements StepResult {}

  /** The current item of a request, and the means to record its progress. */
  interface ItemContext {
    Request request();

    /** Returns the item as it was stored before this step. */
    ItemRows.Row row();

    /**
     * Returns whether the item was started by an earlier execution of the request, whose process
     * may have crashed.
     */
    boolean isResumed();

    /**
     * Records that the item has started, or throws if another process has taken over the request.
     */
    void start(Handle handle, OptionalLong actionNumber);

    /** Counts a processed message of the item. */
    void countMessage(Handle handle);
  }
}
