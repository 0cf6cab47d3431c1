package dev.lanekeeper.engine.internal.operate.request;

import dev.lanekeeper.core.message.ErrorText;
import dev.lanekeeper.core.process.HandlerSlot;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.process.Redrives;
import dev.lanekeeper.core.process.effect.ClaimedEffectException;
import dev.lanekeeper.core.process.failure.FailureClassifier;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.blocked.BlockedGroup;
import dev.lanekeeper.core.store.blocked.GroupHeads;
import dev.lanekeeper.core.store.blocked.RedriveSchedule;
import dev.lanekeeper.core.store.group.GroupState;
import dev.lanekeeper.core.store.group.MessageGroup;
import dev.lanekeeper.core.store.group.MessageGroups;
import dev.lanekeeper.core.store.held.Reason;
import dev.lanekeeper.engine.internal.operate.Action;
import dev.lanekeeper.engine.internal.operate.Operator;
import dev.lanekeeper.engine.internal.operate.OperatorActions;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import org.jdbi.v3.core.Jdbi;

/** Processes the held messages of a parked group in order, until one fails. Thread-safe. */
final class RedriveAction implements ItemAction {

  /**
   * How often a message is repeated after deadlocks, which groups that run in parallel can cause.
   */
  private static final int MAX_WAITS = 10;

  private final FailureClassifier classifier = new FailureClassifier();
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
  public StepResult step(ClaimedItem item, HandlerSlot slot) {
    GroupKey key = item.group();
    if (item.isStarted()) {
      Redrives.Result result = redriveNext(item, slot, group -> !isPartlyApplied(group));
      if (!(result.outcome() instanceof Outcome.Unprocessed)
          || parked(key).filter(RedriveAction::isPartlyApplied).isEmpty()) {
        return after(item, result);
      }
      // Each attempt on a partly applied message needs an operator's approval. A request approves
      // only the state in which it found the group.
      if (hasChanged(item)) {
        return finish(key, headError(key, Reason.PARTLY_APPLIED));
      }
    } else if (hasChanged(item)) {
      return finish(key, BlockedGroup.CHANGED_SINCE_SELECTION);
    } else if (item.request().kind() == Request.Kind.AUTOMATIC_REDRIVE
        && jdbi.withHandle(handle -> new RedriveSchedule().isLeftToOperator(handle, key))) {
      return finish(key, "an operator has selected it meanwhile");
    } else {
      start(item);
    }
    return after(item, redriveNext(item, slot, _ -> true));
  }

  private Redrives.Result redriveNext(
      ClaimedItem item, HandlerSlot slot, Predicate<MessageGroup> condition) {
    String author = item.request().operator().author();
    int maxMessages = mayShare(item) ? item.batchSizes().next() : 1;
    return redrives.redriveNext(item.group(), author, slot, condition, maxMessages);
  }

  /**
   * A rate spaces single messages. In an automatic redrive, the head often fails again, and a batch
   * would only run it twice.
   */
  private static boolean mayShare(ClaimedItem item) {
    Request request = item.request();
    return request.limits().messagesPerSecond().isEmpty()
        && (request.kind() == Request.Kind.REDRIVE || item.processed() > 0);
  }

  @Override
  public StepResult timedOut(ClaimedItem item, Outcome outcome) {
    return after(item, new Redrives.Result(outcome, 1));
  }

  private StepResult after(ClaimedItem item, Redrives.Result result) {
    Outcome outcome = result.outcome();
    if (outcome instanceof Outcome.Split split) {
      item.batchSizes().split(split);
      return new Continue(Duration.ZERO);
    }
    if (outcome instanceof Outcome.Parked parked) {
      return new Finished(ItemOutcome.failed(headError(item.group(), parked.reason())));
    }
    if (outcome instanceof Outcome.TryAgain again) {
      return isWorthWaiting(item, again.cause())
          ? new Continue(again.delay())
          : new Finished(ItemOutcome.unavailable(again.cause()));
    }
    if (outcome instanceof Outcome.Settled settled) {
      item.countMessages(result.messages());
      if (settled.moreMayFollow()) {
        return new Continue(Duration.ZERO);
      }
      if (settled instanceof Outcome.Applied) {
        return new Finished(ItemOutcome.done(""));
      }
    }
    return finish(item.group(), "another process is working on it; run the command again");
  }

  private boolean isWorthWaiting(ClaimedItem item, Throwable cause) {
    if (classifier.isCausedByOtherTransaction(cause)) {
      return item.countWait() <= MAX_WAITS;
    }
    return cause instanceof Outcome.TriedElsewhereException
        || (item.isResumed() && cause instanceof ClaimedEffectException);
  }

  /**
   * Schedules the next automatic redrive. This one counts only if it has failed without progress.
   */
  @Override
  public void finished(ClaimedItem item, ItemOutcome outcome) {
    Request request = item.request();
    if (request.kind() == Request.Kind.AUTOMATIC_REDRIVE && item.isStarted() && !outcome.isDone()) {
      boolean counts = outcome.status() == ItemOutcome.Status.FAILED && item.processed() == 0;
      jdbi.useTransaction(handle ->
          new RedriveSchedule().postpone(handle, item.group(), request.isRecovery(), counts));
    }
  }

  private void start(ClaimedItem item) {
    Operator operator = item.request().operator();
    jdbi.useTransaction(handle ->
        item.start(
            handle,
            OptionalLong.of(actions.record(handle, item.group(), Action.REDRIVE, operator, 0))));
  }

  private boolean hasChanged(ClaimedItem item) {
    return jdbi.withHandle(handle -> heads.blocked(handle, item.group()))
        .filter(group -> group.version().equals(item.target()))
        .isEmpty();
  }

  private static boolean isPartlyApplied(MessageGroup group) {
    return group.isParkedFor(Reason.PARTLY_APPLIED);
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
