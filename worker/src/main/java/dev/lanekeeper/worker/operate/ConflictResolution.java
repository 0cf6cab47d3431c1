package dev.lanekeeper.worker.operate;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.group.GroupAction;
import dev.lanekeeper.core.store.group.MessageGroup;
import dev.lanekeeper.core.store.held.Reason;
import dev.lanekeeper.core.store.inbox.Inbox;
import dev.lanekeeper.engine.internal.operate.Action;
import dev.lanekeeper.engine.internal.operate.CommandHints;
import dev.lanekeeper.engine.internal.operate.GroupOperations;
import dev.lanekeeper.engine.internal.operate.HeadEffectCheck;
import dev.lanekeeper.engine.internal.operate.NotPossibleException;
import dev.lanekeeper.engine.internal.operate.Operator;
import dev.lanekeeper.engine.internal.operate.OperatorActions;
import dev.lanekeeper.engine.internal.operate.ParkedGroup;
import dev.lanekeeper.worker.store.HeldConflicts;
import dev.lanekeeper.worker.store.HeldConflicts.Entry;
import java.util.List;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/**
 * Resolves conflicts between held messages in favor of the latest content, for example after a
 * corrected ledger was sent. The earlier content was never applied, and is kept as history. Each
 * resolution is one transaction under the group's row lock. Thread-safe.
 */
public final class ConflictResolution {
  private final Jdbi jdbi;
  private final CommandHints commands;
  private final HeadEffectCheck headEffect;
  private final Inbox inbox = new Inbox();

  private final OperatorActions actions = new OperatorActions();

  public ConflictResolution(Jdbi jdbi, CommandHints commands) {
    this.jdbi = jdbi;
    this.commands = commands;
    this.headEffect = new HeadEffectCheck(commands);
  }

  /**
   * The result of a resolution. Immutable.
   *
   * @param accepted the dedup keys of the accepted messages
   * @param conflicts the number of remaining conflicts, which keep the group parked
   */
  public record Result(List<DedupKey> accepted, long conflicts) {}

  /**
   * Accepts the latest content. The group continues unless a message conflicts with one that is
   * already in the inbox.
   *
   * @param severalMessages whether more than one message may be replaced
   * @throws NotPossibleException if the group is not parked, holds no conflicting content, or an
   *     external call for the earlier content may have taken effect
   */
  public Result accept(GroupKey key, boolean severalMessages, Operator operator) {
    return jdbi.inTransaction(
        handle -> {
          ParkedGroup parked = ParkedGroup.lock(handle, key, commands);
          HeldConflicts rows = new HeldConflicts(handle, key);
          List<Entry> held = rows.list();
          List<Entry> accepted =
              held.stream()
                  .filter(entry -> isLatestOfSeveral(entry, held))
                  .filter(entry -> !isSettled(handle, key, parked, entry))
                  .toList();
          requireChoice(key, parked, accepted, severalMessages);
          List<Entry> replaced =
              held.stream()
                  .filter(entry -> accepted.stream().anyMatch(entry::competesWith))
                  .toList();
          for (Entry entry : replaced) {
            headEffect.requireReplaceable(handle, key, entry.dedupKey());
            rows.replace(entry);
          }
          accepted.forEach(rows::accept);
          accepted.stream()
              .filter(entry -> entry.sequence().isEmpty())
              .forEach(entry -> rows.swap(entry, firstOf(replaced, entry)));
          long conflicts =
              held.stream()
                  .filter(entry -> entry.reason() == Reason.CONFLICT)
                  .filter(entry -> !accepted.contains(entry) && !replaced.contains(entry))
                  .count();
          MessageGroup left = parked.group().addHeld(-replaced.size());
          GroupOperations.change(
              handle,
              key,
              conflicts > 0 ? left.park(Reason.CONFLICT.label()) : left.after(GroupAction.UNPARK),
              operator);
          actions.record(handle, key, Action.ACCEPT_HEAD, operator, accepted.size());
          return new Result(accepted.stream().map(Entry::dedupKey).toList(), conflicts);
        });
  }

  private static boolean isLatestOfSeveral(Entry entry, List<Entry> held) {
    List<Entry> others = held.stream().filter(entry::competesWith).toList();
    return !others.isEmpty()
        && others.stream().allMatch(other -> other.position() < entry.position());
  }

  private boolean isSettled(Handle handle, GroupKey key, ParkedGroup parked, Entry entry) {
    boolean isPassed =
        entry.sequence().isPresent()
            && entry.sequence().getAsLong() <= parked.group().lastSequence();
    return isPassed || inbox.find(handle, key.consumerGroup(), entry.dedupKey()).isPresent();
  }

  private void requireChoice(
      GroupKey key, ParkedGroup parked, List<Entry> accepted, boolean severalMessages) {
    DedupKey head = parked.head().message().dedupKey();
    if (accepted.isEmpty() && parked.head().message().reason() == Reason.CONFLICT) {
      throw new NotPossibleException(
          "the message that "
              + head
              + " conflicts with was settled before. Skip this one, and send the correction as a"
              + " new message: "
              + commands.group("groups skip-head", key).option("--reason", "TEXT"));
    }
    NotPossibleException.unless(
        !accepted.isEmpty(),
        "no other content is held for the head " + head + "; send the corrected message first");
    NotPossibleException.unless(
        accepted.size() == 1 || severalMessages,
        accepted.size()
            + " messages of the group arrived again with other content; compare them in: "
            + commands.group("groups show", key)
            + "; then accept all of them with --all-conflicts");
  }

  private static Entry firstOf(List<Entry> replaced, Entry accepted) {
    return replaced.stream().filter(accepted::competesWith).findFirst().orElseThrow();
  }
}
