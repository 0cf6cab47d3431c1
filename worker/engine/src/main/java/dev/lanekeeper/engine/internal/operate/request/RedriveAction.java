package dev.lanekeeper.engine.internal.operate.request;

import dev.lanekeeper.engine.internal.message.ErrorText;
import dev.lanekeeper.engine.internal.operate.Action;
import dev.lanekeeper.engine.internal.operate.OperatorActions;
import dev.lanekeeper.engine.internal.process.GroupStore;
import dev.lanekeeper.engine.internal.process.Outcome;
import dev.lanekeeper.engine.internal.process.Redrives;
import dev.lanekeeper.engine.internal.process.effect.ClaimedEffectException;
import dev.lanekeeper.engine.internal.store.GroupKey;
import dev.lanekeeper.engine.internal.store.GroupState;
import dev.lanekeeper.engine.internal.store.HeldMessages;
import dev.lanekeeper.engine.internal.store.MessageGroup;
import dev.lanekeeper.engine.internal.store.MessageGroups;
import dev.lanekeeper.engine.internal.store.Reason;
import dev.lanekeeper.engine.internal.store.blocked.BlockedGroup;
import dev.lanekeeper.engine.internal.store.blocked.GroupHeads;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import org.jdbi.v3.core.Jdbi;

/** Processes the held messages of a parked group in order, until one fails. Thread-safe. */
final class RedriveAction implements ItemAction {

  private final Jdbi jdbi;
  private final Redrives redrives;
  private final OperatorActions actions = new OperatorActions();
  private final MessageGroups groups = new MessageGroups();
  private final GroupHeads heads = new GroupHeads();

  RedriveAction(Jdbi jdbi, Redrives redrives) {
    this.jdbi = jdbi;
    this.redrives = redrives;
  }

  @Override
  public StepResult step(ItemContext context) {
    RequestItem item = context.row().item();
    GroupKey key = item.group();
    if (!context.row().isStarted() && hasChanged(item)) {
      return finish(key, BlockedGroup.CHANGED_SINCE_SELECTION);
    }
    // If a handler committed by itself, its message is partly applied, and each further attempt
    // needs an operator's approval. A redrive request approves only the state that the group had
    // when the request was made, so stop if that state has changed.
    if (isPartlyApplied(key) && hasChanged(item)) {
      return finish(key, headError(key, Reason.PARTLY_APPLIED));
    }
    long actionNumber = context.row().actionNumber().orElseGet(() -> start(context, key));
    Outcome outcome = redrives.redriveNext(key, context.request().operator().author());
    if (outcome instanceof Outcome.Parked parked) {
      return new Finished(ItemOutcome.failed(headError(key, parked.reason())));
    }
    if (outcome instanceof Outcome.TryAgain again) {
      boolean waitsForOtherProcess =
          again.cause() instanceof Outcome.TriedElsewhereException
              || (context.isResumed() && again.cause() instanceof ClaimedEffectException);
      return waitsForOtherProcess
          ? new Continue(again.delay())
          : new Finished(ItemOutcome.unavailable(again.cause()));
    }
    if (outcome instanceof Outcome.Settled settled) {
      countMessage(context, key, actionNumber);
      if (settled.moreMayFollow()) {
        return new Continue(Duration.ZERO);
      }
    }
    return finish(key, "another process is working on it; run the command again");
  }

  private long start(ItemContext context, GroupKey key) {
    return jdbi.inTransaction(
        handle -> {
          long number =
              actions.record(handle, key, Action.REDRIVE, context.request().operator(), 0);
          context.start(handle, OptionalLong.of(number));
          return number;
        });
  }

  private void countMessage(ItemContext context, GroupKey key, long actionNumber) {
    jdbi.useTransaction(
        handle -> {
          MessageGroup group = groups.lock(handle, key);
          // Once the messages that caused the parking are processed, its reason would be wrong.
          if (group.state() == GroupState.PARKED
              && !new HeldMessages().hasReason(handle, key, group.reason().orElse(""))) {
            MessageGroup next = group.park(BlockedGroup.UNFINISHED_REDRIVE);
            GroupStore.change(handle, key, next, Optional.empty());
          }
          actions.count(handle, actionNumber);
          context.countMessage(handle);
        });
  }

  private boolean hasChanged(RequestItem item) {
    return jdbi.withHandle(handle -> heads.blocked(handle, item.group()))
        .filter(group -> group.version().equals(item.target()))
        .isEmpty();
  }

  private boolean isPartlyApplied(GroupKey key) {
    return parked(key).filter(group -> group.isParkedFor(Reason.PARTLY_APPLIED)).isPresent();
  }

  private Finished finish(GroupKey key, String errorIfParked) {
    return new Finished(
        parked(key).isPresent() ? ItemOutcome.failed(errorIfParked) : ItemOutcome.done(""));
  }

  private Optional<MessageGroup> parked(GroupKey key) {
    return jdbi.withHandle(handle -> groups.read(handle, key))
        .filter(group -> group.state() == GroupState.PARKED);
  }

  private String headError(GroupKey key, Reason reason) {
    return jdbi.withHandle(handle -> heads.blocked(handle, key))
        .flatMap(BlockedGroup::error)
        .map(ErrorText::brief)
        .orElse(reason.label());
  }
}
