package dev.lanekeeper.engine.internal.operate;

import dev.lanekeeper.core.message.ErrorText;
import dev.lanekeeper.core.message.IdText;
import dev.lanekeeper.core.store.blocked.BlockedGroup;
import dev.lanekeeper.core.store.blocked.ErrorPattern;
import dev.lanekeeper.core.store.group.GroupState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Selects groups by the error of the message that blocks them, for both the commands and the
 * console. A search text that equals the {@link ErrorPattern} (the error with ids and numbers
 * masked) of some groups selects exactly those. Any other text selects the groups whose error
 * contains it. The choice between exact and substring matching is made separately for each topic
 * and group state. Not thread-safe.
 */
final class ErrorSelection {
  private final Optional<String> text;
  private final List<Candidate> candidates = new ArrayList<>();
  private final Set<Scope> scopesWithExactMatch = new HashSet<>();

  private record Scope(String topic, GroupState state) {}

  private record Candidate(BlockedGroup group, Scope scope, boolean isExact) {}

  /**
   * Creates a selection.
   *
   * @param text the search text; empty to select every group
   */
  ErrorSelection(Optional<String> text) {
    this.text = text;
  }

  /**
   * Adds a group if its error matches. Only the first line of its error is kept, to save memory.
   */
  void add(BlockedGroup group) {
    boolean isExact = text.isEmpty() || ErrorPattern.of(group).text().equals(text.get());
    String error =
        group.isCorrected()
            ? ErrorPattern.CORRECTED
            : group.error().map(ErrorText::withoutStackTrace).orElse("");
    Scope scope = new Scope(group.key().topic(), group.state());
    if (isExact) {
      scopesWithExactMatch.add(scope);
    }
    if (isExact
        || text.filter(part -> error.contains(part) || IdText.readable(error).contains(part))
            .isPresent()) {
      candidates.add(
          new Candidate(
              group.error().map(ErrorText::brief).map(group::withError).orElse(group),
              scope,
              isExact));
    }
  }

  /**
   * Switches to exact matching if the search text equals the error pattern of the given cause (a
   * summary of all groups with one error). This lets a search of one time range match in the same
   * way as a search of all groups.
   */
  void addCause(BlockedGroups.Cause cause) {
    if (text.equals(Optional.of(cause.error()))) {
      scopesWithExactMatch.add(new Scope(cause.topic(), cause.state()));
    }
  }

  boolean hasInexactMatch() {
    return candidates.stream().anyMatch(candidate -> !candidate.isExact());
  }

  /** Returns whether the search text equals an error pattern. */
  boolean isExact() {
    return text.isPresent() && !scopesWithExactMatch.isEmpty();
  }

  /** Returns whether a group is not selected although its error contains the search text. */
  boolean hasOmittedMatch() {
    return !candidates.stream().allMatch(this::isSelected);
  }

  /** Returns the selected groups, in the order in which they were added. */
  Stream<BlockedGroup> groups() {
    return candidates.stream().filter(this::isSelected).map(Candidate::group);
  }

  private boolean isSelected(Candidate candidate) {
    return candidate.isExact() || !scopesWithExactMatch.contains(candidate.scope());
  }
}
