package dev.lanekeeper.core.process;

import dev.lanekeeper.core.message.Decoder;
import dev.lanekeeper.core.process.transaction.MessageTransaction;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.group.GroupAction;
import dev.lanekeeper.core.store.group.GroupState;
import dev.lanekeeper.core.store.group.MessageGroup;
import dev.lanekeeper.core.store.group.MessageGroups;
import dev.lanekeeper.core.store.held.HeldMessages;
import dev.lanekeeper.core.store.held.HeldPages;
import dev.lanekeeper.core.store.held.HeldRow;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/**
 * Gives stored messages one attempt each, at an operator's request. Thread-safe; several processes
 * may also do so concurrently.
 *
 * @param batchLimits how many messages the handler and the settings let share a transaction
 */
public record Redrives(
    Jdbi jdbi,
    Decoder decoder,
    LargeBodies largeBodies,
    WaitingMessages waiting,
    Processor processor,
    BatchLimits batchLimits) {

  /**
   * The result of a step of a redrive.
   *
   * @param messages how many messages have this outcome
   */
  public record Result(Outcome outcome, int messages) {}

  /**
   * Attempts the next held message of a parked group. The group stays parked until its last held
   * message is applied, so that no new message overtakes the held ones.
   *
   * @param author the operator's name
   * @return {@link Outcome.Parked} with the new reason if the message failed again, another {@link
   *     Outcome.Settled} if it was processed, {@link Outcome.Unprocessed} if the group is not or no
   *     longer parked, or {@link Outcome.TryAgain} after a failure such as a database outage
   */
  public Outcome redriveNext(GroupKey key, String author, HandlerSlot slot) {
    return redriveNext(key, author, slot, _ -> true, 1).outcome();
  }

  /**
   * Does the same, but leaves a group unprocessed unless it matches the condition. If the handler
   * allows it, further messages share the transaction. Its failure is an {@link Outcome.Split}.
   */
  public Result redriveNext(
      GroupKey key,
      String author,
      HandlerSlot slot,
      Predicate<MessageGroup> condition,
      int maxMessages) {
    waiting.rekeying().orderForRedrive(key);
    Predicate<MessageGroup> isDue = condition.and(group -> group.state() == GroupState.PARKED);
    Optional<HeldRow> next = waiting.nextHeld(key, isDue);
    if (next.filter(row -> LargeBodies.isWithheld(row.message().raw())).isPresent()) {
      largeBodies.restoreAll(key);
      next = waiting.nextHeld(key, isDue);
    }
    if (next.isPresent()) {
      List<Envelope> batch = batchFrom(key, next.get(), slot, maxMessages);
      return new Result(
          slot.attempt(batch.size(), () -> processor.process(batch, slot)), batch.size());
    }
    // The remaining messages wait for their predecessors.
    MessageTransaction.run(
        jdbi,
        handle -> {
          MessageGroup group = new MessageGroups().lock(handle, key);
          if (GroupAction.UNPARK.isPossibleIn(group.state())
              && new HeldMessages().next(handle, key, group.lastSequence()).isEmpty()) {
            GroupStore.change(handle, key, group.after(GroupAction.UNPARK), Optional.of(author));
          }
        });
    return new Result(new Outcome.Unprocessed(), 0);
  }

  private List<Envelope> batchFrom(GroupKey key, HeldRow first, HandlerSlot slot, int maxMessages) {
    int limit = maxMessages > 1 ? Math.min(maxMessages, slot.batchLimit()) : 1;
    List<HeldRow> page =
        limit > 1 ? jdbi.withHandle(handle -> new HeldPages().read(handle, key, limit)) : List.of();
    // The caller's condition was checked for the first message, so a page must begin with it.
    if (page.isEmpty() || !page.getFirst().isSameAs(first)) {
      return List.of(Envelope.of(key, new Source.Redrive(first)));
    }
    return page.stream().map(row -> Envelope.sharing(key, new Source.Redrive(row), limit)).toList();
  }

  /**
   * Applies a dead letter.
   *
   * @param onApplied runs in the transaction that applies the message
   * @return false, without any change, if the message is no longer a dead letter or another message
   *     was applied with its dedup key
   * @throws Exception if the attempt fails; the message stays a dead letter
   */
  public boolean replay(GroupKey key, HeldRow letter, HandlerSlot slot, Consumer<Handle> onApplied)
      throws Exception {
    HeldRow row = largeBodies.restore(key, letter);
    decoder.decode(row.message().raw(), row.message().keys()).orThrow();
    Outcome outcome =
        processor.process(List.of(Envelope.of(key, new Source.DeadLetter(row, onApplied))), slot);
    if (outcome instanceof Outcome.TryAgain failed) {
      throw failed.cause() instanceof Exception cause
          ? cause
          : new IllegalStateException(failed.cause());
    }
    if (outcome instanceof Outcome.Parked) {
      throw new IllegalStateException(
          "the message may be partly applied; it is held, and its group is parked");
    }
    return outcome instanceof Outcome.Applied;
  }
}
