package dev.lanekeeper.engine.internal.process;

import static java.util.stream.Collectors.groupingBy;

import dev.lanekeeper.engine.internal.message.ErrorText;
import dev.lanekeeper.engine.internal.process.transaction.MessageTransaction;
import dev.lanekeeper.engine.internal.store.Fate;
import dev.lanekeeper.engine.internal.store.GroupKey;
import dev.lanekeeper.engine.internal.store.GroupState;
import dev.lanekeeper.engine.internal.store.HeldMessages;
import dev.lanekeeper.engine.internal.store.Inbox;
import dev.lanekeeper.engine.internal.store.IncomingMessage;
import dev.lanekeeper.engine.internal.store.MessageGroup;
import dev.lanekeeper.engine.internal.store.MessageGroups;
import dev.lanekeeper.engine.internal.store.Reason;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/**
 * Parks the group of a message whose handler committed the worker's transaction itself. Such a
 * commit includes the inbox row, which then wrongly records the message as applied. A retry could
 * repeat the committed changes, so an operator must decide, regardless of {@code --on-exhausted}.
 * Thread-safe.
 */
final class PartialCommits {
  private final Inbox inbox = new Inbox();
  private final HeldMessages heldMessages = new HeldMessages();
  private final MessageGroups groups = new MessageGroups();
  private final Jdbi jdbi;
  private final ParkPolicy park;
  private final PendingWrites pendingWrites;

  PartialCommits(Jdbi jdbi, ParkPolicy park, PendingWrites pendingWrites) {
    this.jdbi = jdbi;
    this.park = park;
    this.pendingWrites = pendingWrites;
  }

  /**
   * Registers the attempts of a failed transaction in which a handler may have committed. They stay
   * registered, even during a database outage, until the inbox has been checked for such a commit.
   */
  void suspect(List<Attempt> attempts, Throwable failure) {
    attempts.stream()
        .collect(groupingBy(attempt -> attempt.message().key()))
        .forEach(
            (key, ofGroup) ->
                pendingWrites.add(
                    key, () -> parkIfCommitted(key, ofGroup, error(attempts.size(), failure))));
  }

  /**
   * Checks whether the group's registered attempts have committed a part of their work, and parks
   * the group if so.
   *
   * @param state the processing state of one message of the group
   * @return that message's outcome if it was partly applied; otherwise empty
   */
  Optional<Outcome> resolve(GroupKey key, ProcessingState state) {
    pendingWrites.flush(key);
    return state.isPartlyApplied()
        ? Optional.of(new Outcome.Parked(Fate.HELD, Reason.PARTLY_APPLIED))
        : Optional.empty();
  }

  private void parkIfCommitted(GroupKey key, List<Attempt> attempts, String error) {
    if (!jdbi.withHandle(handle -> inbox.hasRowOf(handle, attempts.get(0).message()))) {
      return;
    }
    MessageTransaction.run(
        jdbi,
        handle -> {
          resetSequence(handle, key, attempts);
          for (Attempt attempt : attempts) {
            if (inbox.deleteRowOf(handle, attempt.message())) {
              hold(handle, attempt, error);
            }
          }
        });
    attempts.forEach(attempt -> attempt.state().markPartlyApplied());
  }

  /**
   * Resets the group's last sequence number to just before the messages of the given attempts,
   * unless another worker has applied later ones.
   */
  private void resetSequence(Handle handle, GroupKey key, List<Attempt> attempts) {
    LongSummaryStatistics sequences =
        attempts.stream()
            .flatMapToLong(attempt -> attempt.message().message().sequence().stream())
            .summaryStatistics();
    if (groups.lock(handle, key).lastSequence() == sequences.getMax()) {
      groups.advance(handle, key, sequences.getMin() - 1);
    }
  }

  private void hold(Handle handle, Attempt attempt, String error) {
    IncomingMessage message = attempt.message();
    if (message.isHeld()) {
      heldMessages.restore(handle, message);
      groups.adjustHeldCount(handle, message.key(), 1);
    }
    MessageGroup group = groups.lock(handle, message.key());
    if (group.state() != GroupState.PAUSED) {
      // Parking does not change a group that has ended or is already parked. Both are possible
      // here, after the handler's own commit or during a redrive. Pretend that the group is in its
      // normal state, so that it is always parked with the reason PARTLY_APPLIED.
      group =
          new MessageGroup(
              GroupState.OPEN,
              group.firstSequence(),
              group.lastSequence(),
              group.sentMillis(),
              group.heldCount(),
              Optional.empty(),
              group.origin());
    }
    park.settle(handle, message, group, Reason.PARTLY_APPLIED, attempt.number(), error);
  }

  private static String error(int messages, Throwable failure) {
    return "the message may be partly applied, because "
        + (messages == 1
            ? "its handler committed the transaction"
            : "a handler committed the transaction that " + messages + " messages shared")
        + ", for example in a stored procedure\ncaused by "
        + ErrorText.of(failure);
  }
}
