package dev.lanekeeper.engine.internal.process;

import dev.lanekeeper.engine.internal.fault.FaultPoints;
import dev.lanekeeper.engine.internal.fault.Step;
import dev.lanekeeper.engine.internal.message.DecodedMessage;
import dev.lanekeeper.engine.internal.message.Decoder;
import dev.lanekeeper.engine.internal.message.RawMessage;
import dev.lanekeeper.engine.internal.store.AttemptCounter;
import dev.lanekeeper.engine.internal.store.Attempts;
import dev.lanekeeper.engine.internal.store.DeferredMessages;
import dev.lanekeeper.engine.internal.store.InboxBody;
import dev.lanekeeper.engine.internal.store.IncomingMessage;
import dev.lanekeeper.engine.internal.store.MessageGroup;
import dev.lanekeeper.engine.internal.store.Reason;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/**
 * Processes delivered and deferred messages (worker/design.md, "The path of a message").
 * Thread-safe. The caller must submit only one message of a group at a time. Across processes, the
 * lock on the group's row serializes the messages.
 */
public final class MessageProcessor {
  private final DeferredMessages deferred = new DeferredMessages();
  private final Decoder decoder;
  private final InboxTransaction transaction;
  private final AttemptRecorder attempts;
  private final AttemptRunner runner;
  private final FaultPoints faults;

  MessageProcessor(
      Decoder decoder,
      InboxTransaction transaction,
      AttemptRecorder attempts,
      AttemptRunner runner,
      FaultPoints faults) {
    this.decoder = decoder;
    this.transaction = transaction;
    this.attempts = attempts;
    this.runner = runner;
    this.faults = faults;
  }

  /**
   * Assigns a message group according to {@code --group-key} if the message was sent without one.
   * The group of the returned message selects its lane.
   */
  public RawMessage grouped(RawMessage raw) {
    return decoder.grouped(raw);
  }

  /**
   * Makes one attempt on a message. Returns {@link Outcome.Unprocessed} if its lease (invisible
   * time) has expired.
   */
  public Outcome process(RawMessage raw, ProcessingState state) {
    return runner.run(decode(raw, state), state);
  }

  private Delivered decode(RawMessage raw, ProcessingState state) {
    DecodedMessage decoded = decoder.decode(raw);
    if (decoded.problem().isEmpty()) {
      faults.passed(Step.DECODED);
    }
    return new Delivered(decoded, state);
  }

  /**
   * Releases a message that this process has not finished. The message returns to the broker or
   * stays held.
   */
  public void handBack(ProcessingState state) {
    attempts.handBack(state);
  }

  private final class Delivered implements Candidate {
    private final IncomingMessage incoming;
    private final ProcessingState state;

    Delivered(DecodedMessage decoded, ProcessingState state) {
      IncomingMessage complete = IncomingMessage.of(decoded, state::sinceDelivery);
      this.state = state;
      this.incoming = state.isTooLarge() ? InboxBody.HASH.of(complete) : complete;
    }

    @Override
    public IncomingMessage incoming() {
      return incoming.atDeferredPosition(state.deferredPosition());
    }

    @Override
    public AttemptCounter attempts() {
      return new Attempts(incoming.message());
    }

    @Override
    public Optional<Outcome> settleUnlessNext(Handle handle, MessageGroup group) {
      if (state.isDeferred()
          && !deferred.contains(handle, incoming.key(), state.deferredCopy().orElseThrow())) {
        // The deferred message's row is gone, so another worker has processed the message.
        return Optional.of(new Outcome.Unprocessed());
      }
      Optional<Outcome> settled = transaction.settleUnlessNext(handle, incoming, group);
      if (settled.isPresent()) {
        removeDeferredCopy(handle);
      }
      return settled;
    }

    @Override
    public Outcome apply(Handle handle, MessageGroup group, int attempt) {
      return transaction.apply(handle, incoming, group, attempt);
    }

    @Override
    public Outcome giveUp(
        Handle handle, MessageGroup group, Reason reason, int attempts, String error) {
      removeDeferredCopy(handle);
      return transaction.giveUp(handle, incoming, group, reason, attempts, error);
    }

    private void removeDeferredCopy(Handle handle) {
      state.deferredCopy().ifPresent(copy -> deferred.remove(handle, incoming.key(), copy));
    }
  }
}
