package dev.lanekeeper.worker.lane;

import dev.lanekeeper.worker.process.Outcome;
import dev.lanekeeper.worker.process.Processing;
import dev.lanekeeper.worker.process.ProcessingState;
import dev.lanekeeper.worker.process.SharedTransaction;
import dev.lanekeeper.worker.store.GroupKey;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A message in its lane: one that the broker delivered, or the next held message of the group. Used
 * by one thread at a time.
 */
final class LaneTask {
  private final Processing processing;
  private final GroupKey key;
  private final ProcessingState state;
  private final @Nullable Delivered delivered;
  private final CompletableFuture<Outcome> outcome = new CompletableFuture<>();

  /**
   * @param delivered the message; null for the next held message of the group
   */
  LaneTask(
      Processing processing, GroupKey key, ProcessingState state, @Nullable Delivered delivered) {
    this.processing = processing;
    this.key = key;
    this.state = state;
    this.delivered = delivered;
  }

  /** Creates a task for the next held message of a group. */
  static LaneTask held(Processing processing, GroupKey key) {
    return new LaneTask(processing, key, new ProcessingState(true), null);
  }

  GroupKey key() {
    return key;
  }

  /** Makes an attempt; after {@link Outcome.TryAgain} another one follows. */
  Outcome attempt() {
    Delivered message = delivered;
    if (message == null) {
      return processing.heldMessages().drainNext(key, state);
    }
    return state.isOurs()
        ? message.trace().within(() -> processing.processor().process(message.raw(), state))
        : handBack();
  }

  /** Ends the task without another attempt: the message is not settled, and comes again. */
  Outcome handBack() {
    processing.processor().handBack(state);
    return new Outcome.Nothing();
  }

  /**
   * Returns the message if it may share a transaction. A traced message may not, because it needs
   * its own span.
   */
  Optional<SharedTransaction.Part> shareable() {
    return delivered != null && state.mayShare() && state.isOurs() && !delivered.trace().isEnabled()
        ? Optional.of(new SharedTransaction.Part(delivered.raw(), state))
        : Optional.empty();
  }

  /** Returns whether the message comes from the broker rather than from the database. */
  boolean isDelivered() {
    return delivered != null;
  }

  /** Returns the number of the current or next attempt, as far as this process knows. */
  int number() {
    return state.used() + 1;
  }

  /** Returns the future that completes after the last attempt. */
  CompletableFuture<Outcome> outcome() {
    return outcome;
  }
}
