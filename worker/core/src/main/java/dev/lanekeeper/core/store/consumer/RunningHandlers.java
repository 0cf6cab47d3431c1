package dev.lanekeeper.core.store.consumer;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The handlers among which the messages of a consumer group are divided. Immutable. */
public record RunningHandlers(List<HandlerBuild> builds) {
  /**
   * Returns the handlers of the live workers, except those that wait for workers with other rules.
   */
  public static RunningHandlers of(List<WorkerRow> workers) {
    return new RunningHandlers(
        workers.stream()
            .filter(WorkerRow::isAlive)
            .filter(worker -> worker.health().flatMap(WorkerHealth::differentRules).isEmpty())
            .map(WorkerRow::handler)
            .distinct()
            .toList());
  }

  /** Returns the handlers that would run after the start of another worker. */
  public RunningHandlers with(HandlerBuild starting) {
    return new RunningHandlers(Stream.concat(builds.stream(), Stream.of(starting)).toList());
  }

  /** Returns the labels of the handlers that differ from another one, joined by "and". */
  public Optional<String> differing() {
    return builds.stream()
        .filter(build -> builds.stream().anyMatch(build::hasOtherCodeThan))
        .map(HandlerBuild::label)
        .distinct()
        .sorted()
        .reduce((first, second) -> first + " and " + second);
  }

  /** Returns a warning if the handlers differ. */
  public Optional<Condition> condition() {
    return differing()
        .map(labels ->
            new Condition(
                Condition.Kind.DIFFERENT_HANDLERS,
                "Workers have different handlers",
                labels
                    + " each get a part of the messages. Finish the update, or give each handler its own consumer group."));
  }
}
