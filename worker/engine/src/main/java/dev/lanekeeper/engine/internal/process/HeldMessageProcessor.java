package dev.lanekeeper.engine.internal.process;

import dev.lanekeeper.engine.internal.fault.Step;
import dev.lanekeeper.engine.internal.message.Decoder;
import dev.lanekeeper.engine.internal.store.AttemptCounter;
import dev.lanekeeper.engine.internal.store.Fate;
import dev.lanekeeper.engine.internal.store.GroupEvent;
import dev.lanekeeper.engine.internal.store.GroupHistory;
import dev.lanekeeper.engine.internal.store.GroupKey;
import dev.lanekeeper.engine.internal.store.GroupState;
import dev.lanekeeper.engine.internal.store.HeldAttempts;
import dev.lanekeeper.engine.internal.store.HeldMessages;
import dev.lanekeeper.engine.internal.store.HeldRow;
import dev.lanekeeper.engine.internal.store.HeldStatus;
import dev.lanekeeper.engine.internal.store.IncomingMessage;
import dev.lanekeeper.engine.internal.store.KnownMessage;
import dev.lanekeeper.engine.internal.store.MessageGroup;
import dev.lanekeeper.engine.internal.store.MessageGroups;
import dev.lanekeeper.engine.internal.store.Reason;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/**
 * Processes held messages in order. Thread-safe; several processes may also run it concurrently.
 *
 * <p>A worker <em>drains</em> a group that is no longer blocked: it processes the group's held
 * messages with the same retries as for delivered messages.
 *
 * <p>An operator <em>redrives</em> a parked group: each message gets one attempt. The group stays
 * parked until its last held message is applied, so that no new message overtakes the held ones.
 */
public final class HeldMessageProcessor {
  private final HeldMessages heldMessages = new HeldMessages();
  private final GroupHistory history = new GroupHistory();
  private final MessageGroups groups = new MessageGroups();
  private final Jdbi jdbi;
  private final String consumerGroup;
  private final Decoder decoder;
  private final LockedGroups lockedGroups;
  private final InboxTransaction transaction;
  private final AttemptRunner runner;
  private final FailureHandler failures;
  private final String self;
  private final Rekeying rekeying;

  /**
   * @param self the unique id of this process
   */
  HeldMessageProcessor(
      Jdbi jdbi,
      String consumerGroup,
      Decoder decoder,
      LockedGroups lockedGroups,
      InboxTransaction transaction,
      AttemptRunner runner,
      FailureHandler failures,
      String self) {
    this.jdbi = jdbi;
    this.consumerGroup = consumerGroup;
    this.decoder = decoder;
    this.lockedGroups = lockedGroups;
    this.transaction = transaction;
    this.runner = runner;
    this.failures = failures;
    this.self = self;
    this.rekeying = new Rekeying(jdbi, decoder, lockedGroups, transaction);
  }

  /** Why a held message is processed. */
  private enum Purpose {
    DRAIN(EnumSet.of(GroupState.OPEN, GroupState.WAITING), Step.DRAINED),
    REDRIVE(EnumSet.of(GroupState.PARKED), Step.REDRIVEN);

    private final Set<GroupState> states;
    private final Step step;

    Purpose(Set<GroupState> states, Step step) {
      this.states = states;
      this.step = step;
    }
  }

  /**
   * Returns the groups that can be drained: they are not parked, paused or ended, and their next
   * message is held.
   */
  public List<GroupKey> groupsToDrain() {
    return jdbi.withHandle(handle -> groups.groupsToDrain(handle, consumerGroup));
  }

  /**
   * Makes one attempt on the next held message of a group that is not parked, paused or ended.
   *
   * @param state the processing state of that message; pass a new instance once the message's fate
   *     is committed
   */
  public Outcome drainNext(GroupKey key, ProcessingState state) {
    Optional<Held> next;
    try {
      next = next(key, Purpose.DRAIN);
    } catch (RuntimeException unavailable) {
      return failures.retryAfterInternalFailure(state, unavailable);
    }
    return next.filter(message -> state.bindOrMatches(message.incoming))
        .map(message -> runner.run(message, state))
        .orElseGet(Outcome.Unprocessed::new);
  }

  /**
   * Makes a single attempt on the next held message of a parked group.
   *
   * @param author the operator's name
   * @return {@link Outcome.Parked} with the new reason if the message failed again, another {@link
   *     Outcome.Settled} if it was processed, {@link Outcome.Unprocessed} if the group is not or no
   *     longer parked, or {@link Outcome.TryAgain} after a failure such as a database outage
   */
  public Outcome redriveNext(GroupKey key, String author) {
    Optional<Held> next = next(key, Purpose.REDRIVE);
    if (next.isEmpty()) {
      return unpark(key, author);
    }
    return runner.run(next.get(), new ProcessingState(true));
  }

  /**
   * Moves messages that were held because their message group could not be determined into the
   * groups that the current settings assign. A worker calls this before it starts receiving from
   * the broker, so that new messages cannot overtake them.
   */
  public void regroupParkedQueues() {
    rekeying.regroupParkedQueues(consumerGroup);
  }

  private Optional<Held> next(GroupKey key, Purpose purpose) {
    Optional<Held> next = read(key, purpose);
    return next.isPresent() && rekeying.rekey(key, next.get().row) ? read(key, purpose) : next;
  }

  private Optional<Held> read(GroupKey key, Purpose purpose) {
    return jdbi.withHandle(
        handle ->
            groups
                .read(handle, key)
                .flatMap(group -> next(handle, key, group, purpose))
                .map(row -> new Held(key, row, purpose)));
  }

  private Optional<HeldRow> next(Handle handle, GroupKey key, MessageGroup group, Purpose purpose) {
    return purpose.states.contains(group.state())
        ? heldMessages.next(handle, key, group.lastSequence())
        : Optional.empty();
  }

  /**
   * Unparks a group if none of its held messages is next in sequence. Remaining messages wait for
   * their predecessors.
   */
  private Outcome unpark(GroupKey key, String author) {
    return lockedGroups.inTransaction(
        key,
        (handle, group) -> {
          if (group.state() == GroupState.PARKED
              && next(handle, key, group, Purpose.REDRIVE).isEmpty()) {
            GroupState state = group.heldCount() > 0 ? GroupState.WAITING : GroupState.OPEN;
            groups.change(handle, key, state, group.heldCount(), Optional.empty(), author);
          }
          return new Outcome.Unprocessed();
        });
  }

  /** A held message that was next in its group when it was read from the database. */
  private final class Held implements Candidate {
    private final GroupKey key;
    private final HeldRow row;
    private final Purpose purpose;
    private final IncomingMessage incoming;

    Held(GroupKey key, HeldRow row, Purpose purpose) {
      this.key = key;
      this.row = row;
      this.purpose = purpose;
      this.incoming =
          IncomingMessage.held(decoder.decode(row.message().raw(), row.message().keys()), row);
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
    public boolean getsOneAttempt() {
      return purpose == Purpose.REDRIVE;
    }

    @Override
    public Step settledStep() {
      return purpose.step;
    }

    /**
     * Checks that the message is still next, and that no other process has processed it or started
     * an attempt since it was read.
     */
    @Override
    public Optional<Outcome> settleUnlessNext(Handle handle, MessageGroup group) {
      boolean isStillNext =
          next(handle, key, group, purpose)
              .filter(now -> now.isUnchangedSince(row, self))
              .isPresent();
      boolean mayBeLate = purpose == Purpose.REDRIVE && row.message().reason() == Reason.REORDERED;
      return isStillNext
          ? transaction
              .settledBefore(handle, incoming, group)
              .map(known -> settleAgain(handle, group, known))
              .or(() -> transaction.skipHeld(handle, incoming, group, mayBeLate))
          : Optional.of(new Outcome.Unprocessed());
    }

    private Outcome settleAgain(Handle handle, MessageGroup group, KnownMessage known) {
      if (!known.isSame(incoming)) {
        int attempts = row.message().attempts();
        return giveUp(handle, group, Reason.CONFLICT, attempts, known.difference(incoming));
      }
      heldMessages.remove(handle, key, row.position());
      return transaction.drop(handle, incoming, group, known);
    }

    @Override
    public Outcome apply(Handle handle, MessageGroup group, int attempt) {
      return transaction.applyHeld(handle, incoming, group, row, attempt);
    }

    /**
     * Gives up on the message. In a redrive, the message stays held at its position, with the new
     * failure reason.
     */
    @Override
    public Outcome giveUp(
        Handle handle, MessageGroup group, Reason reason, int attempts, String error) {
      if (purpose == Purpose.DRAIN) {
        return transaction.giveUp(handle, incoming, group, reason, attempts, error);
      }
      heldMessages.store(handle, incoming, HeldStatus.HELD, reason, attempts, Optional.of(error));
      history.record(handle, incoming, GroupEvent.PARKED, reason.label(), attempts, error);
      groups.change(
          handle,
          key,
          GroupState.PARKED,
          group.heldCount(),
          Optional.of(reason.label()),
          LockedGroups.WORKER);
      return new Outcome.Parked(Fate.HELD, reason);
    }
  }
}
