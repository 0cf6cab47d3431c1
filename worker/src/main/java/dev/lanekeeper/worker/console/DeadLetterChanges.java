package dev.lanekeeper.worker.console;

import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.engine.internal.operate.DeadLetters;
import dev.lanekeeper.engine.internal.operate.DiscardAction;
import dev.lanekeeper.engine.internal.operate.GroupOperations;
import dev.lanekeeper.engine.internal.operate.NotPossibleException;
import dev.lanekeeper.engine.internal.operate.request.ItemOutcome;
import dev.lanekeeper.engine.internal.operate.request.ItemResult;
import dev.lanekeeper.engine.internal.operate.request.Request;
import dev.lanekeeper.engine.internal.operate.request.RequestItem;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.jdbi.v3.core.Jdbi;

/** Handles the forms that replay and discard dead letters. Thread-safe. */
final class DeadLetterChanges {
  private static final Duration RESULT_TIMEOUT = Duration.ofSeconds(30);

  private final DeadLetters letters;
  private final GroupOperations groups;
  private final Optional<BackgroundRequests> background;

  /**
   * @param background submits the replays; empty if replays are unavailable
   */
  DeadLetterChanges(Jdbi jdbi, Optional<BackgroundRequests> background) {
    this.letters = new DeadLetters(jdbi);
    this.groups = new GroupOperations(jdbi);
    this.background = background;
  }

  Map<String, FormHandlers.Change> byRoute() {
    return Map.of("discard-dead-letter", this::discard, "replay-dead-letter", this::replay);
  }

  private String replay(Form form) {
    DeadLetters.DeadLetter letter = find(form.group());
    Optional<ItemOutcome> outcome =
        background
            .orElseThrow(() -> new NotPossibleException("This console has no handlers."))
            .execute(
                Request.Kind.REPLAY,
                form.operatorWithReason(),
                RequestItem.of(letter),
                RESULT_TIMEOUT)
            .map(ItemResult::outcome);
    if (outcome.isEmpty()) {
      return letter.name() + " is being replayed. It leaves the list when it is applied.";
    }
    if (!outcome.get().isDone()) {
      throw new NotPossibleException(letter.name() + " " + outcome.get().detail());
    }
    return letter.name() + " is applied.";
  }

  private String discard(Form form) {
    DeadLetters.DeadLetter letter = find(form.group());
    groups.execute(letter.key(), new DiscardAction(letter), form.operatorWithReason());
    return letter.name() + " is discarded.";
  }

  private DeadLetters.DeadLetter find(GroupKey named) {
    return letters
        .find(named.consumerGroup(), named.topic(), named.name())
        .orElseThrow(
            () -> new NotPossibleException(named.name() + " is not a dead letter any more."));
  }
}
