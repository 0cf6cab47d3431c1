package dev.lanekeeper.core.process;

import dev.lanekeeper.common.broker.CompressedBodies;
import dev.lanekeeper.core.message.BodyLimits;
import dev.lanekeeper.core.message.Decoder;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.transaction.MessageTransaction;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.group.MessageGroups;
import dev.lanekeeper.core.store.held.HeldKeys;
import dev.lanekeeper.core.store.held.HeldMessages;
import dev.lanekeeper.core.store.held.HeldRow;
import dev.lanekeeper.core.store.inbox.DecodingAttempts;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jdbi.v3.core.Handle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a large body from stopping the worker for good (worker/design.md, "Large bodies"). A body
 * that exceeds the limit or the heap is <em>withheld</em>: it is compressed and marked, so that
 * nothing parses it, and its message is undecodable. Thread-safe; call it outside transactions.
 */
public final class LargeBodies {
  private static final Logger log = LoggerFactory.getLogger(LargeBodies.class);
  private static final HeldKeys HELD_KEYS = new HeldKeys();
  private static final HeldMessages HELD = new HeldMessages();
  private static final Set<String> WITHHELD =
      Set.of(CompressedBodies.TOO_LARGE, CompressedBodies.EXHAUSTS_HEAP);

  private final ProcessingScope scope;
  private final Processing.Rules rules;
  private final Decoder decoder;
  private final SuspectSlot suspects;

  LargeBodies(
      ProcessingScope scope, Processing.Rules rules, Decoder decoder, SuspectSlot suspects) {
    this.scope = scope;
    this.rules = rules;
    this.decoder = decoder;
    this.suspects = suspects;
  }

  /** Returns a delivered message as it is, or with its body withheld. */
  public RawMessage admit(RawMessage raw) {
    if (raw.mark().isPresent()) {
      // Any other mark comes from the producer, and must not pass for a restored body.
      return isWithheld(raw)
          ? raw
          : raw.withBody(raw.body(), Optional.of(CompressedBodies.DAMAGED));
    }
    Optional<String> mark = obstacle(raw, /* getsOneAttempt= */ false);
    return mark.isEmpty() ? raw : raw.withBody(CompressedBodies.compress(raw.body()), mark);
  }

  /**
   * Returns whether a body may be parsed before it is admitted. A body without attempts keeps their
   * count, so that {@link #admit} withholds it without a further crash.
   */
  public boolean isReadable(RawMessage raw) {
    return raw.mark().isPresent()
        || (raw.body().length <= rules.maxBodyBytes()
            && fitsHeap(raw, /* getsOneAttempt= */ false));
  }

  /** Returns the mark with which a body must be withheld, if any. */
  private Optional<String> obstacle(RawMessage raw, boolean getsOneAttempt) {
    if (raw.body().length > rules.maxBodyBytes()) {
      return Optional.of(CompressedBodies.TOO_LARGE);
    }
    if (fitsHeap(raw, getsOneAttempt)) {
      return Optional.empty();
    }
    write(attemptsOf(raw)::delete);
    return Optional.of(CompressedBodies.EXHAUSTS_HEAP);
  }

  private boolean fitsHeap(RawMessage raw, boolean getsOneAttempt) {
    return raw.body().length <= BodyLimits.harmless() || tryDecode(raw, getsOneAttempt);
  }

  private DecodingAttempts attemptsOf(RawMessage raw) {
    return new DecodingAttempts(rules.consumerGroup(), raw.messageId());
  }

  /**
   * Decodes a message as a recorded attempt, so that a crash counts. Returns false if it has no
   * attempt left. Runs one at a time, so that a crash counts against no other large message.
   */
  private synchronized boolean tryDecode(RawMessage raw, boolean getsOneAttempt) {
    DecodingAttempts attempts = attemptsOf(raw);
    int crashes = crashes(attempts);
    // As with a handler, the first crash of a delivered message uses no attempt.
    boolean mayStart =
        getsOneAttempt ? crashes == 0 : !rules.retryPolicy().isExhaustedAfter(crashes - 1);
    if (mayStart) {
      try {
        if (crashes > 0) {
          suspects.enter(attempts);
        }
        write(attempts::start);
        decoder.decode(decoder.grouped(raw));
        raw.content().jsonFingerprint(); // Conflicts and digests need it, whatever the rules are.
      } finally {
        suspects.leave(attempts);
      }
      write(attempts::delete);
    }
    return mayStart;
  }

  private int crashes(DecodingAttempts attempts) {
    try {
      return scope.jdbi().withHandle(attempts::read);
    } catch (RuntimeException unavailable) {
      log.debug("cannot read the attempts to decode {}", attempts.messageId(), unavailable);
      return 0;
    }
  }

  /** Ignores an outage, which the message's own transaction reports and waits for. */
  private void write(Consumer<Handle> change) {
    try {
      MessageTransaction.run(scope.jdbi(), change);
    } catch (RuntimeException unavailable) {
      log.debug("cannot record an attempt to decode a message", unavailable);
    }
  }

  /** Restores the withheld bodies of a parked group, as far as limit and heap now allow. */
  void restoreAll(GroupKey key) {
    for (long position : scope.jdbi().withHandle(handle -> HELD_KEYS.positions(handle, key))) {
      scope
          .jdbi()
          .withHandle(handle -> HELD_KEYS.find(handle, key, position))
          .ifPresent(row -> restore(key, row));
    }
  }

  /** Does the same for one stored message, and returns its current row. */
  HeldRow restore(GroupKey key, HeldRow row) {
    RawMessage stored = row.message().raw();
    if (!isWithheld(stored)) {
      return row;
    }
    if (CompressedBodies.check(stored.body(), rules.maxBodyBytes())
        .equals(Optional.of(CompressedBodies.TOO_LARGE))) {
      return row;
    }
    RawMessage content =
        stored.withBody(CompressedBodies.contentOf(stored.body()), Optional.empty());
    String mark = obstacle(content, /* getsOneAttempt= */ true).orElse(CompressedBodies.RESTORED);
    return MessageTransaction.call(
        scope.jdbi(),
        transaction -> {
          new MessageGroups().lock(transaction.handle(), key);
          HELD.mark(transaction.handle(), key, row, mark);
          return HELD.read(transaction.handle(), key, row.position()).orElse(row);
        });
  }

  static boolean isWithheld(RawMessage raw) {
    return raw.mark().filter(WITHHELD::contains).isPresent();
  }
}
