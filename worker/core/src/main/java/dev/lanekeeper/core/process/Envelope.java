package dev.lanekeeper.core.process;

import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.held.HeldMessage;
import dev.lanekeeper.core.store.held.Reason;
import dev.lanekeeper.core.trace.DeliveryTrace;

/**
 * A message on its way to its next attempt. Immutable, except for the lease: an {@link Outcome}
 * that asks for another attempt has a new envelope.
 *
 * @param isSuspect whether the message may have been attempted before, perhaps by a worker that it
 *     has crashed. Its attempts are then recorded before they start (ops/adr/0003)
 * @param maxBatch the most messages, including this one, that its transaction may have
 * @param trace the trace of its delivery, which each attempt continues
 */
public record Envelope(
    GroupKey key,
    RawMessage raw,
    Source source,
    MessageLease lease,
    boolean isSuspect,
    int maxBatch,
    Failures failures,
    DeliveryTrace trace) {

  static final int NO_BATCH_LIMIT = Integer.MAX_VALUE;

  /** Creates the envelope of a delivered or deferred message, without a trace. */
  public static Envelope of(GroupKey key, RawMessage raw, MessageLease lease, boolean isSuspect) {
    int maxBatch = isSuspect ? 1 : NO_BATCH_LIMIT;
    return new Envelope(
        key,
        raw,
        new Source.Broker(),
        lease,
        isSuspect,
        maxBatch,
        Failures.NONE,
        DeliveryTrace.NONE);
  }

  /**
   * Creates the envelope of a stored message. It is a suspect, as no redelivery shows a crash. The
   * exception is the first attempt in a redrive, whose request counts crashes.
   */
  static Envelope of(GroupKey key, Source.Stored source) {
    HeldMessage held = source.row().message();
    boolean isFirst =
        source instanceof Source.Redrive && held.reason() == Reason.BEHIND && held.attempts() == 0;
    return new Envelope(
        key,
        held.raw(),
        source,
        MessageLease.unlimited(),
        !isFirst,
        1,
        Failures.NONE,
        DeliveryTrace.NONE);
  }

  /** Creates the envelope of a redriven message for a shared transaction, which is no attempt. */
  static Envelope sharing(GroupKey key, Source.Redrive source, int maxBatch) {
    return new Envelope(
        key,
        source.row().message().raw(),
        source,
        MessageLease.unlimited(),
        false,
        maxBatch,
        Failures.NONE,
        DeliveryTrace.NONE);
  }

  public Envelope traced(DeliveryTrace delivery) {
    return new Envelope(key, raw, source, lease, isSuspect, maxBatch, failures, delivery);
  }

  /** Returns the envelope for a retry, which gets its own transaction. */
  Envelope after(Failures soFar) {
    return new Envelope(key, raw, source, lease, isSuspect || soFar.counted() > 0, 1, soFar, trace);
  }

  Envelope asSuspect() {
    return new Envelope(key, raw, source, lease, true, 1, failures, trace);
  }

  Envelope limitedTo(int messages) {
    int limit = Math.min(maxBatch, messages);
    return new Envelope(key, raw, source, lease, isSuspect, limit, failures, trace);
  }
}
