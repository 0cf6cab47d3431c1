package dev.lanekeeper.engine.internal.lane;

import dev.lanekeeper.engine.internal.message.RawMessage;
import dev.lanekeeper.engine.internal.process.Outcome;
import dev.lanekeeper.engine.internal.process.ProcessingState;
import dev.lanekeeper.engine.internal.store.GroupKey;
import dev.lanekeeper.engine.internal.trace.DeliveryTrace;
import java.util.concurrent.CompletableFuture;

/**
 * A message in its lane, either delivered by the broker or deferred. Thread-safe, except for its
 * {@link ProcessingState}.
 */
final class MessageTask implements LaneTask {

  private final GroupKey key;
  private final RawMessage raw;
  private final ProcessingState state;
  private final DeliveryTrace trace;
  private final CompletableFuture<Outcome> outcome = new CompletableFuture<>();
  private final CompletableFuture<Boolean> endedOrBlocked = new CompletableFuture<>();

  MessageTask(GroupKey key, RawMessage raw, ProcessingState state, DeliveryTrace trace) {
    this.key = key;
    this.raw = raw;
    this.state = state;
    this.trace = trace;
  }

  GroupKey key() {
    return key;
  }

  RawMessage raw() {
    return raw;
  }

  ProcessingState state() {
    return state;
  }

  DeliveryTrace trace() {
    return trace;
  }

  boolean isDeferred() {
    return state.isDeferred();
  }

  boolean mayShare() {
    return state.mayShare() && state.hasLease();
  }

  /**
   * Returns the future outcome that decides whether the message is acknowledged or returned to the
   * broker. If the message is deferred, the future completes as soon as the message is stored,
   * without waiting for it to be processed.
   */
  CompletableFuture<Outcome> outcome() {
    return outcome;
  }

  /**
   * Returns a future that completes when the message has an outcome, or when {@link #markBlocked}
   * is called.
   */
  CompletableFuture<?> endedOrBlocked() {
    return endedOrBlocked;
  }

  /** Records that the message waits for a retry or for earlier deferred messages of its group. */
  void markBlocked() {
    endedOrBlocked.complete(true);
  }

  /** Sets the outcome, unless the message has one. */
  void complete(Outcome result) {
    outcome.complete(result);
    endedOrBlocked.complete(true);
  }
}
