package dev.lanekeeper.core.process;

import dev.lanekeeper.api.BrokerMessage;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.core.message.Decoder;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.effect.EffectResult;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.IncomingMessage;
import dev.lanekeeper.core.store.held.HeldRow;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One attempt on a message. If its handler times out, another thread takes the attempt over and
 * ends it, so the mutable fields record how far it has come. Not thread-safe otherwise.
 */
final class Attempt {

  private final Envelope envelope;
  private final IncomingMessage incoming;
  private int number;
  private boolean recorded;
  private boolean handlerStarted;
  private volatile boolean partlyApplied;
  private @Nullable EffectResult effect;

  Attempt(Envelope envelope, Decoder decoder) {
    this.envelope = envelope;
    IncomingMessage decoded =
        envelope.source() instanceof Source.Stored stored
            ? IncomingMessage.held(
                decoder.decode(envelope.raw(), stored.row().message().keys()), stored.row())
            : IncomingMessage.of(decoder.decode(envelope.raw()), envelope.lease()::sinceDelivery);
    this.incoming = envelope.failures().isTooLarge() ? decoded.withoutBody() : decoded;
  }

  /** Sorts by group, so that two workers and their handlers lock rows in the same order. */
  static List<Attempt> inLockOrder(Stream<Attempt> attempts) {
    return attempts.sorted(Comparator.comparing(attempt -> attempt.key().name())).toList();
  }

  Envelope envelope() {
    return envelope;
  }

  GroupKey key() {
    return envelope.key();
  }

  /** Returns the message at its current position among the deferred messages. */
  IncomingMessage incoming() {
    return incoming.isHeld() ? incoming : incoming.atDeferredPosition(envelope.lease().position());
  }

  /** Returns the message as the handler sees it, also before the attempt has begun. */
  Message forHandler() {
    return incoming.message().withAttempt(Math.max(number, 1)).withOriginal(original());
  }

  private BrokerMessage original() {
    RawMessage raw = envelope.raw();
    OptionalLong offset =
        envelope.source() instanceof Source.Stored stored
            ? stored.row().queueOffset()
            : raw.queueOffset()
                .map(it -> OptionalLong.of(it.offset()))
                .orElse(OptionalLong.empty());
    return new BrokerMessage(
        Optional.ofNullable(raw.tag()),
        raw.keys(),
        raw.properties(),
        raw.body(),
        raw.bornAt(),
        raw.queue(),
        offset);
  }

  /** Returns whether a transaction of its own must decide if, and as which attempt, it may run. */
  boolean needsPreparation() {
    return envelope.isSuspect()
        || incoming.decoded().isIgnored()
        || incoming.decoded().problem().isPresent();
  }

  /**
   * Returns whether neither the broker's lease nor a claim keeps other workers from the message.
   */
  boolean mayBeCalledElsewhere() {
    return effect == null
        && !incoming.isHeld()
        && (envelope.isSuspect() || envelope.lease().isDeferred());
  }

  /** Throws if the lease has ended, which can happen while the transaction waits for a lock. */
  void requireLease() {
    if (!envelope.lease().isValid()) {
      throw new LostLeaseException();
    }
  }

  /** Returns the number of this attempt, from 1; 0 until it has begun. */
  int number() {
    return number;
  }

  /** Begins the attempt as the first, unless the database has a record of its number. */
  void begin() {
    number = Math.max(number, 1);
  }

  void setNumber(int given, boolean isRecorded) {
    number = given;
    recorded = isRecorded;
  }

  /** Returns whether the start of this attempt is recorded in the database. */
  boolean isRecorded() {
    return recorded;
  }

  /** Returns the count that a stored message's row has, unless another process has changed it. */
  int recordedNumber(HeldRow read) {
    return recorded ? number : read.message().attempts();
  }

  /** Notes that the handler has started. It is not the cause of an earlier failure. */
  void markHandlerStarted() {
    handlerStarted = true;
  }

  boolean hasHandlerStarted() {
    return handlerStarted;
  }

  /**
   * Notes that the message is held because a part of its work may be stored. Any thread may call
   * this.
   */
  void markPartlyApplied() {
    partlyApplied = true;
  }

  boolean isPartlyApplied() {
    return partlyApplied;
  }

  /** Returns the result of the message's call to another service, if that has happened. */
  Optional<EffectResult> effect() {
    return Optional.ofNullable(effect);
  }

  void setEffect(@Nullable EffectResult result) {
    effect = result;
  }
}
