package dev.lanekeeper.core.process;

import static java.util.stream.Collectors.groupingBy;

import dev.lanekeeper.core.message.ErrorText;
import dev.lanekeeper.core.process.transaction.MessageTransaction;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.IncomingMessage;
import dev.lanekeeper.core.store.group.MessageGroup;
import dev.lanekeeper.core.store.group.MessageGroups;
import dev.lanekeeper.core.store.held.HeldMessages;
import dev.lanekeeper.core.store.held.Reason;
import dev.lanekeeper.core.store.inbox.Inbox;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.concurrent.atomic.AtomicReference;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jspecify.annotations.Nullable;

/**
 * Parks the group of a message whose handler committed the worker's transaction itself. Such a
 * commit includes the inbox row, which then wrongly records the message as applied. A retry could
 * repeat the committed changes, so an operator must decide, regardless of {@code --on-exhausted}.
 * Thread-safe.
 */
record PartialCommits(Jdbi jdbi, GroupRules rules, GroupStore store, PendingWrites pendingWrites) {

  private static final Inbox INBOX = new Inbox();
  private static final MessageGroups GROUPS = new MessageGroups();

  /**
   * Registers the attempts of a failed transaction in which a handler may have committed. They stay
   * registered, even during a database outage, until the inbox has been checked for such a commit.
   */
  void suspect(List<Attempt> attempts, Throwable failure) {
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
                    MessageTransaction.run(
                        jdbi,
                        handle -> park(handle, key, ofGroup, error(attempts.size(), failure)));
                    ofGroup.forEach(Attempt::markPartlyApplied);
                  }
                }));
  }

  private void park(Handle handle, GroupKey key, List<Attempt> attempts, String error) {
    LongSummaryStatistics sequences =
        attempts.stream()
            .flatMapToLong(attempt -> attempt.incoming().sequence().stream())
            .summaryStatistics();
    MessageGroup before = GROUPS.lock(handle, key);
    // The group expects these messages again, unless another worker has applied later ones.
    MessageGroup group =
        before.lastSequence() == sequences.getMax() ? before.expect(sequences.getMin()) : before;
    for (Attempt attempt : attempts) {
      IncomingMessage message = attempt.incoming();
      if (INBOX.deleteRowOf(handle, message)) {
        if (message.isHeld()) {
          new HeldMessages().restore(handle, message);
          group = group.addHeld(1);
        }
        Decision parked = rules.park(group, message, Reason.PARTLY_APPLIED, error);
        store.write(handle, message, before, parked.after(attempt.number()), 0);
        before = parked.next();
        group = before;
      }
    }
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
