package dev.lanekeeper.core.process;

import dev.lanekeeper.core.store.group.MessageGroup;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What a transaction does with the messages that it has tried to record. */
sealed interface BatchPlan {

  /**
   * No handler runs, and the batch is split.
   *
   * @param toIsolate the messages that need their own transactions; empty if they are unknown
   */
  record RollBack(Set<Attempt> toIsolate) implements BatchPlan {}

  /**
   * No handler runs, because groups are parked, paused or waiting.
   *
   * @param messages the messages of these groups
   * @param groups the locked rows, by name
   */
  record Blocked(Set<Attempt> messages, Map<String, MessageGroup> groups) implements BatchPlan {}

  /** No handler runs, because another process has changed the held messages or their group. */
  record Outdated() implements BatchPlan {}

  /**
   * All messages are recorded, so the handler must get those that are no duplicates.
   *
   * @param next those of the upcoming messages that are new, and next after the batch
   * @param moreMayFollow whether the group of a batch of held messages has further ones
   */
  record Apply(
      List<Attempt> batch,
      Map<Attempt, Duplicate> duplicates,
      List<Attempt> next,
      boolean moreMayFollow)
      implements BatchPlan {

    static Apply of(Attempt attempt) {
      return new Apply(List.of(attempt), Map.of(), List.of(), false);
    }

    List<Attempt> toApply() {
      return batch.stream().filter(attempt -> !duplicates.containsKey(attempt)).toList();
    }

    /** Returns the outcome after the commit, given the results that the handler has returned. */
    Outcome outcome(Map<Attempt, String> results) {
      Map<MessageLease, Outcome.Duplicate> outcomes = new HashMap<>();
      duplicates.forEach((copy, it) -> outcomes.put(copy.envelope().lease(), it.outcome(results)));
      return outcomes.isEmpty()
          ? new Outcome.Applied(moreMayFollow)
          : new Outcome.WithDuplicates(outcomes);
    }
  }

  /** A repetition of a message in the inbox, or else of its original in the same batch. */
  record Duplicate(Decision decision, @Nullable Attempt original) {
    private Outcome.Duplicate outcome(Map<Attempt, String> results) {
      return original == null
          ? (Outcome.Duplicate) decision.outcome()
          : new Outcome.Duplicate(Optional.ofNullable(results.get(original)));
    }
  }
}
