package dev.lanekeeper.engine.internal.process;

import dev.lanekeeper.engine.internal.message.Decoder;
import dev.lanekeeper.engine.internal.process.effect.EffectRecords;
import dev.lanekeeper.engine.internal.store.AttemptCounter;
import dev.lanekeeper.engine.internal.store.Fate;
import dev.lanekeeper.engine.internal.store.GroupKey;
import dev.lanekeeper.engine.internal.store.HeldAttempts;
import dev.lanekeeper.engine.internal.store.HeldMessages;
import dev.lanekeeper.engine.internal.store.HeldRow;
import dev.lanekeeper.engine.internal.store.Inbox;
import dev.lanekeeper.engine.internal.store.InboxBody;
import dev.lanekeeper.engine.internal.store.IncomingMessage;
import dev.lanekeeper.engine.internal.store.KnownMessage;
import dev.lanekeeper.engine.internal.store.MessageGroup;
import dev.lanekeeper.engine.internal.store.Reason;
import java.util.Optional;
import java.util.function.Consumer;
import org.jdbi.v3.core.Handle;

/**
 * Applies dead letters at an operator's request, with one attempt each. They are applied out of
 * order, because their groups have continued. Thread-safe.
 */
public final class DeadLetterReplay {
  private final Inbox inbox = new Inbox();
  private final HeldMessages heldMessages = new HeldMessages();
  private final Decoder decoder;
  private final AttemptRunner runner;
  private final EffectRecords effects;
  private final InboxBody inboxBody;

  DeadLetterReplay(
      Decoder decoder, AttemptRunner runner, EffectRecords effects, InboxBody inboxBody) {
    this.decoder = decoder;
    this.runner = runner;
    this.effects = effects;
    this.inboxBody = inboxBody;
  }

  /**
   * Applies one dead letter.
   *
   * @param record a callback that runs in the transaction that applies the message
   * @return false, without any change, if the message is no longer a dead letter or another message
   *     was applied with its dedup key
   * @throws Exception if the handler fails; the transaction is rolled back
   */
  public boolean apply(GroupKey key, HeldRow row, Consumer<Handle> record) throws Exception {
    DeadLetterMessage message =
        new DeadLetterMessage(
            key,
            row,
            IncomingMessage.held(
                decoder.decode(row.message().raw(), row.message().keys()).orThrow(), row),
            record);
    ProcessingState state = new ProcessingState(true);
    int attempt = row.message().attempts() + 1;
    state.begin(attempt);
    state.recorded(message, attempt);
    try {
      Outcome outcome = runner.apply(message, state);
      if (state.isPartlyApplied()) {
        throw new IllegalStateException(
            "the handler committed the transaction, so the message may be partly applied; it is"
                + " held, and its group is parked");
      }
      return outcome instanceof Outcome.Applied;
    } catch (Exception failure) {
      effects.recordResult(state.unrecordedEffect(), failure);
      throw failure;
    }
  }

  private final class DeadLetterMessage implements Candidate {
    private final GroupKey key;
    private final HeldRow row;
    private final IncomingMessage incoming;
    private final Consumer<Handle> record;

    DeadLetterMessage(
        GroupKey key, HeldRow row, IncomingMessage incoming, Consumer<Handle> record) {
      this.key = key;
      this.row = row;
      this.incoming = incoming;
      this.record = record;
    }

    @Override
    public IncomingMessage incoming() {
      return incoming;
    }

    @Override
    public AttemptCounter attempts() {
      return new HeldAttempts(key, row);
    }

    @Override
    public Optional<Outcome> settleUnlessNext(Handle handle, MessageGroup group) {
      boolean isDead = heldMessages.isDead(handle, key, row.position());
      return isDead && findInInbox(handle).filter(known -> known.fate() == Fate.APPLIED).isEmpty()
          ? Optional.empty()
          : Optional.of(new Outcome.Unprocessed());
    }

    private Optional<KnownMessage> findInInbox(Handle handle) {
      return inbox.find(handle, incoming);
    }

    @Override
    public Outcome apply(Handle handle, MessageGroup group, int attempt) {
      heldMessages.remove(handle, key, row.position());
      Optional<KnownMessage> dead = findInInbox(handle);
      if (dead.isPresent()) {
        inbox.replaceWithApplied(handle, dead.get(), inboxBody.of(incoming), attempt);
      } else {
        inbox.settle(handle, inboxBody.of(incoming), Fate.APPLIED, attempt);
      }
      record.accept(handle);
      return new Outcome.Applied(false);
    }

    @Override
    public Outcome giveUp(
        Handle handle, MessageGroup group, Reason reason, int attempts, String error) {
      return new Outcome.Unprocessed(); // The message stays a dead letter.
    }
  }
}
