package dev.lanekeeper.engine.internal.operate.request;

import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.core.message.ErrorText;
import dev.lanekeeper.core.process.HandlerSlot;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.process.Redrives;
import dev.lanekeeper.core.process.effect.ClaimedEffectException;
import dev.lanekeeper.engine.internal.operate.Action;
import dev.lanekeeper.engine.internal.operate.DeadLetters;
import dev.lanekeeper.engine.internal.operate.OperatorActions;
import java.time.Duration;
import java.util.OptionalLong;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.JdbiException;

/**
 * Runs the handler once for a dead letter. If the attempt fails, the message remains a dead letter.
 * The log of actions has both results. Thread-safe.
 */
final class ReplayAction implements ItemAction {
  private static final Finished APPLIED = new Finished(ItemOutcome.done("applied"));
  private static final Duration CLAIM_POLL_INTERVAL = Duration.ofSeconds(1);

  private final Jdbi jdbi;
  private final Redrives redrives;
  private final OperatorActions actions = new OperatorActions();

  ReplayAction(Jdbi jdbi, Redrives redrives) {
    this.jdbi = jdbi;
    this.redrives = redrives;
  }

  @Override
  public StepResult step(ClaimedItem item, HandlerSlot slot) {
    if (item.processed() > 0) {
      // Another execution of the operator's replay request has applied the message, but crashed
      // before it recorded the result.
      return APPLIED;
    }
    return new DeadLetters(jdbi)
        .find(item.group().consumerGroup(), item.group().topic(), item.target())
        .map(letter -> replay(item, slot, letter))
        .orElseGet(() -> failed("not applied: it is not a dead letter any more"));
  }

  private StepResult replay(ClaimedItem item, HandlerSlot slot, DeadLetters.DeadLetter letter) {
    if (letter.isReplaced()) {
      return failed("not applied: a corrected message took its place");
    }
    if (letter.discarded().isPresent()) {
      return failed("not applied: " + letter.discarded().get().author() + " discarded it");
    }
    jdbi.useTransaction(handle -> item.start(handle, OptionalLong.empty()));
    try {
      boolean isApplied =
          redrives.replay(
              letter.key(),
              letter.row(),
              slot,
              handle -> {
                actions.record(handle, letter.key(), Action.REPLAY, item.request().operator(), 1);
                item.countMessage(handle);
              });
      return isApplied
          ? APPLIED
          : failed("not applied: another message with the same dedup key was already applied");
    } catch (JdbiException | ProgramException unavailable) {
      throw unavailable;
    } catch (Exception failure) {
      return failure instanceof Outcome.TriedElsewhereException
              || (item.isResumed() && failure instanceof ClaimedEffectException)
          ? new Continue(CLAIM_POLL_INTERVAL)
          : failed("failed: " + ErrorText.brief(failure));
    }
  }

  private static Finished failed(String detail) {
    return new Finished(ItemOutcome.failed(detail));
  }

  @Override
  public void finished(ClaimedItem item, ItemOutcome outcome) {
    if (outcome.isDone() || outcome.status() == ItemOutcome.Status.STOPPED) {
      return;
    }
    // A commit can have succeeded although its connection has failed.
    jdbi.useTransaction(handle -> {
      if (!item.hasStoredProgress(handle)) {
        actions.record(handle, item.group(), Action.REPLAY_FAILED, item.request().operator(), 0);
      }
    });
  }
}
