package dev.lanekeeper.core.lane;

import dev.lanekeeper.core.process.Envelope;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.process.Source;
import dev.lanekeeper.core.store.GroupKey;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A message in its lane. Guarded by the lock of {@link Lanes}, except for its futures. */
final class MessageTask implements LaneTask {

  private final CompletableFuture<Outcome> outcome = new CompletableFuture<>();
  private final CompletableFuture<Boolean> endedOrBlocked = new CompletableFuture<>();
  private Envelope envelope;

  /** Only a delivered message keeps it, because thousands of deferred ones can wait for a retry. */
  private Optional<Throwable> lastFailure = Optional.empty();

  MessageTask(Envelope envelope) {
    this.envelope = envelope;
  }

  Envelope envelope() {
    return envelope;
  }

  /** Takes the envelope for the next attempt. */
  void update(Envelope next) {
    envelope = next;
  }

  /** Takes the envelope for the retry, and keeps the cause for operators. */
  void update(Outcome.TryAgain retry) {
    envelope = retry.next();
    lastFailure = isDelivered() ? Optional.of(retry.cause()) : Optional.empty();
  }

  /** Describes a delivered message; empty if its broker has reported no store time. */
  Optional<UnacknowledgedMessage> describe() {
    return envelope
        .raw()
        .storedAt()
        .map(time -> new UnacknowledgedMessage(key(), time, lastFailure));
  }

  GroupKey key() {
    return envelope.key();
  }

  boolean isDeferred() {
    return envelope.lease().isDeferred();
  }

  /** Returns whether the message is unacknowledged, and so blocks its queue in the broker. */
  boolean isDelivered() {
    return !isDeferred() && !(envelope.source() instanceof Source.Stored);
  }

  /** Returns whether the message is settled or deferred, so that it may be acknowledged. */
  boolean isDurable() {
    return outcome.isDone() && outcome.join().isDurable();
  }

  /** Returns whether the message has left its lane unprocessed, or has lost its lease. */
  boolean mustReturn() {
    return !isDurable() && (outcome.isDone() || !envelope.lease().isValid());
  }

  /** Returns the most messages that its transaction may have. */
  int maxBatch() {
    return envelope.lease().isValid() ? envelope.maxBatch() : 1;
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
    lastFailure = Optional.empty();
    outcome.complete(result);
    endedOrBlocked.complete(true);
  }
}
