package dev.lanekeeper.worker.lane;

import dev.lanekeeper.worker.message.RawMessage;
import dev.lanekeeper.worker.process.Outcome;
import dev.lanekeeper.worker.process.ProcessingState;
import dev.lanekeeper.worker.store.GroupKey;
import dev.lanekeeper.worker.trace.DeliveryTrace;
import java.util.concurrent.CompletableFuture;

/** A delivered or deferred message in its lane. Thread-safe, except for its state. */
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
   * broker. If the message is deferred, the future completes as soon as it is stored, before it is
   * settled.
   */
  CompletableFuture<Outcome> outcome() {
    return outcome;
  }

  /** Returns a future that completes when the message has an outcome, or cannot have one soon. */
  CompletableFuture<?> endedOrBlocked() {
    return endedOrBlocked;
  }

  /** Records that the message waits for a retry or for deferred messages. */
  void markBlocked() {
    endedOrBlocked.complete(true);
  }

  /** Sets the outcome, unless the message has one. */
  void complete(Outcome result) {
    outcome.complete(result);
    endedOrBlocked.complete(true);
  }
}
