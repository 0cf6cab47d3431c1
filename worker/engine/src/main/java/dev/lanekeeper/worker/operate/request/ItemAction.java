package dev.lanekeeper.worker.operate.request;

import java.time.Duration;
import java.util.OptionalLong;
import org.jdbi.v3.core.Handle;

/**
 * The work of a request on one item, in steps of at most one message. Implementations are
 * thread-safe.
 */
interface ItemAction {
  /** Performs the next step. No transaction may be open. */
  StepResult step(ItemContext context);

  /** The result of one step. */
  sealed interface StepResult {}

  /** The item has ended. */
  record Finished(ItemOutcome outcome) implements StepResult {}

  /** The item needs another step after a delay. */
  record Continue(Duration delay) implements StepResult {}

  /** The current item of a request, and the means to record its progress. */
  interface ItemContext {
    Request request();

    /** Returns the item as it was stored before this step. */
    ItemRows.Row row();

    /** Returns whether an earlier owner started the item, and may have died in it. */
    boolean isResumed();

    /** Records that the item has started, or throws if the request has another owner. */
    void start(Handle handle, OptionalLong actionNumber);

    /** Counts a settled message of the item. */
    void countMessage(Handle handle);
  }
}
