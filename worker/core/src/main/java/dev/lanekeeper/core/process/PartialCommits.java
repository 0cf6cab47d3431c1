package dev.lanekeeper.core.process;

import static java.util.stream.Collectors.groupingBy;

import dev.lanekeeper.core.message.ErrorText;
import dev.lanekeeper.core.process.transaction.MessageTransaction;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.IncomingMessage;
import dev.lanekeeper.core.store.group.MessageGroup;
import dev.lanekeeper.core.store.group.MessageGroups;
import dev.lanekeeper.core.store.held.HeldMessages;
import dev.lanekeeper.core.store.held.HeldStatus;
import dev.lanekeeper.core.store.held.Reason;
import dev.lanekeeper.core.store.inbox.Fate;
import dev.lanekeeper.core.store.inbox.Inbox;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jspecify.annotations.Nullable;

/**
 * Parks the groups of messages whose failed transaction has left a part of their work. Either a
 * handler has committed the transaction itself, including the inbox rows, which then wrongly record
 * the messages as applied. Or the rollback was incomplete. A retry could repeat the stored changes,
 * so an operator must decide, regardless of {@code --on-exhausted}. Thread-safe.
 */
record PartialCommits(Jdbi jdbi, GroupRules rules, GroupStore store, PendingWrites pendingWrites) {

  private static final Inbox INBOX = new Inbox();
  private static final MessageGroups GROUPS = new MessageGroups();
  private static final HeldMessages HELD = new HeldMessages();

  /**
   * Registers the attempts of a failed transaction in which a handler may have committed. They stay
   * registered, even during a database outage, until the inbox has been checked for such a commit.
   *
   * @param hasKeptChanges whether the database has reported that its rollback was incomplete
   */
  void suspect(List<Attempt> attempts, boolean hasKeptChanges, Throwable failure) {
    AtomicReference<@Nullable Boolean> wasCommitted = new AtomicReference<>();
    attempts.stream()
        .collect(groupingBy(Attempt::key))
        .forEach((key, ofGroup) ->
            pendingWrites.add(
                key,
                () -> {
                  // All inbox rows were written before the first handler ran, so one answers
                  // for all groups.
                  if (wasCommitted.get() == null) {
                    wasCommitted.compareAndSet(
                        null,
                        jdbi.withHandle(
                            handle -> INBOX.hasRowOf(handle, ofGroup.getFirst().incoming())));
                  }
                  if (Boolean.TRUE.equals(wasCommitted.get())) {
                    parkCommitted(key, ofGroup, error(commitCause(attempts.size()), failure));
                  } else if (hasKeptChanges) {
                    parkRolledBack(key, ofGroup, error(rollbackCause(attempts.size()), failure));
                  }
                }));
  }

  private void parkCommitted(GroupKey key, List<Attempt> attempts, String error) {
    LongSummaryStatistics sequences =
        attempts.stream()
            .flatMapToLong(attempt -> attempt.incoming().sequence().stream())
            .summaryStatistics();
    MessageTransaction.run(
        jdbi,
        handle -> {
          MessageGroup before = GROUPS.lock(handle, key);
          // The group expects these messages again, unless another worker has applied later ones.
          MessageGroup group =
              before.lastSequence() == sequences.getMax()
                  ? before.expect(sequences.getMin())
                  : before;
          for (Attempt attempt : attempts) {
            if (INBOX.deleteRowOf(handle, attempt.incoming())) {
              group = park(handle, attempt, before, group, error);
              before = group;
            }
          }
        });
    attempts.forEach(Attempt::markPartlyApplied);
  }

  /** Parks the messages that the handler has seen. The others have changed nothing. */
  private void parkRolledBack(GroupKey key, List<Attempt> attempts, String error) {
    List<Attempt> started = attempts.stream().filter(Attempt::hasHandlerStarted).toList();
    if (started.isEmpty()) {
      return;
    }
    MessageTransaction.run(
        jdbi,
        handle -> {
          MessageGroup group = GROUPS.lock(handle, key);
          for (Attempt attempt : started) {
            IncomingMessage message = attempt.incoming();
            // This write may be repeated, so a delivered message can be held already.
            if (message.isHeld() || !HELD.isHeld(handle, key, message.dedupKey())) {
              group = park(handle, attempt, group, rules.start(group, message), error);
            }
          }
        });
    started.forEach(Attempt::markPartlyApplied);
  }

  /** Holds a message, and returns the new row of its group. */
  private MessageGroup park(
      Handle handle, Attempt attempt, MessageGroup stored, MessageGroup group, String error) {
    IncomingMessage message = attempt.incoming();
    MessageGroup counted =
        message.isHeld() && holdAgain(handle, message) ? group.addHeld(1) : group;
    Decision parked = rules.park(counted, message, Reason.PARTLY_APPLIED, error);
    store.write(handle, message, stored, parked.after(attempt.number()), 0);
    return parked.next();
  }

  /**
   * Prepares a stored message that a commit has deleted, or that is a dead letter, to be held.
   * Returns false if it is still held.
   */
  private static boolean holdAgain(Handle handle, IncomingMessage message) {
    Optional<HeldStatus> status =
        HELD.status(handle, message.key(), message.heldPosition().orElseThrow());
    if (status.isEmpty()) {
      HELD.restore(handle, message);
    } else if (status.get() == HeldStatus.HELD) {
      return false;
    } else {
      // With the dead letter's inbox row, a redrive would take the message for a duplicate.
      INBOX
          .find(handle, message)
          .filter(row -> row.fate() != Fate.APPLIED)
          .ifPresent(row -> INBOX.delete(handle, message.key().consumerGroup(), row.dedupKey()));
    }
    return true;
  }

  private static String commitCause(int messages) {
    return (messages == 1
            ? "its handler committed the transaction"
            : "a handler committed the transaction that " + messages + " messages shared")
        + ", for example in a stored procedure";
  }

  private static String rollbackCause(int messages) {
    return "the rollback of "
        + (messages == 1
            ? "its transaction"
            : "the transaction that " + messages + " messages shared")
        + " could not undo changes to a table without transactions (warning 1196); use"
        + " engine = InnoDB, also for temporary tables";
  }

  private static String error(String cause, Throwable failure) {
    return "the message may be partly applied, because "
        + cause
        + "\ncaused by "
        + ErrorText.of(failure);
  }
}
