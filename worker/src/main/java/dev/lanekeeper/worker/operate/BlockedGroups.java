package dev.lanekeeper.worker.operate;

import dev.lanekeeper.worker.operate.blocked.BlockedGroup;
import dev.lanekeeper.worker.operate.blocked.BlockedSearch;
import dev.lanekeeper.worker.operate.blocked.GroupHeads;
import dev.lanekeeper.worker.operate.blocked.WaitingPeriods;
import dev.lanekeeper.worker.store.GroupKey;
import dev.lanekeeper.worker.store.GroupState;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jdbi.v3.core.Jdbi;

/**
 * Finds what many blocked groups have in common, and selects those with one error. Takes no locks.
 * Thread-safe.
 */
public final class BlockedGroups {
  /** Causes that are told apart; more would be no overview, and take any amount of memory. */
  static final int MOST_CAUSES = 1000;

  /** The error of groups whose head has a corrected payload, for a selection of them. */
  public static final String CORRECTED = ErrorPattern.CORRECTED;

  private static final String OTHERS = "(other errors)";

  private final Jdbi jdbi;
  private final GroupHeads heads = new GroupHeads();
  private final BlockedSearch search = new BlockedSearch();

  public BlockedGroups(Jdbi jdbi) {
    this.jdbi = jdbi;
  }

  /**
   * Groups that are blocked for the same reason and error. Immutable.
   *
   * @param error without ids and numbers; empty when there is none
   * @param groups how many
   * @param oldest since when the first of them is blocked
   * @param example the name of that one
   */
  public record Cause(
      String topic,
      GroupState state,
      String reason,
      String error,
      int groups,
      Instant oldest,
      String example) {

    /** Whether this is one error, which selects these groups. */
    public boolean isOne() {
      return !error.equals(OTHERS);
    }

    private Cause and(Cause other) {
      Cause first = other.oldest.isBefore(oldest) ? other : this;
      return new Cause(
          topic, state, reason, error, groups + other.groups, first.oldest, first.example);
    }

    private List<Object> key() {
      return List.of(topic, state, reason, error);
    }
  }

  /** Why the groups in these states are blocked, the most frequent cause first. */
  public List<Cause> causes(String consumerGroup, Collection<GroupState> states) {
    Map<List<Object>, Cause> causes = new HashMap<>();
    jdbi.useTransaction(
        handle ->
            heads.forEachBlocked(
                handle,
                consumerGroup,
                states,
                group -> {
                  Cause cause = cause(group, ErrorPattern.of(group).text());
                  boolean isKept = causes.size() < MOST_CAUSES || causes.containsKey(cause.key());
                  Cause counted = isKept ? cause : cause(group, OTHERS);
                  causes.merge(counted.key(), counted, Cause::and);
                }));
    return causes.values().stream()
        .sorted(Comparator.comparing(Cause::groups).reversed().thenComparing(Cause::oldest))
        .toList();
  }

  private static Cause cause(BlockedGroup group, String error) {
    return new Cause(
        group.key().topic(),
        group.state(),
        group.reason().orElse(""),
        error,
        1,
        group.changedAt(),
        group.key().name());
  }

  /**
   * The groups of a topic that are parked now, the oldest first. Their errors are without ids and
   * numbers.
   *
   * @param reason only those that are parked for this
   * @param errorLike only those with this error: as {@link #causes} has it, which selects exactly
   *     these; or a part of the recorded error
   * @throws NotPossibleException when that text is empty, which would select all
   */
  public List<BlockedGroup> parked(
      String consumerGroup, String topic, Optional<String> reason, Optional<String> errorLike) {
    NotPossibleException.unless(
        errorLike.filter(String::isBlank).isEmpty(), "the text of the error is empty");
    ErrorSelection selection = new ErrorSelection(errorLike);
    forEachParked(
        consumerGroup,
        group -> {
          if (group.key().topic().equals(topic)
              && (reason.isEmpty() || reason.equals(group.reason()))) {
            selection.add(group);
          }
        });
    return selection
        .groups()
        .map(BlockedGroups::withPattern)
        .sorted(Comparator.comparing(BlockedGroup::changedAt))
        .toList();
  }

  /** One group as it is now; empty if it is not parked. */
  public Optional<BlockedGroup> parked(GroupKey key) {
    return jdbi.withHandle(handle -> heads.blocked(handle, key))
        .filter(group -> group.state() == GroupState.PARKED)
        .map(BlockedGroups::withPattern);
  }

  /** The parked ones of the groups that a search finds, in its order. */
  public List<BlockedGroup> parked(String consumerGroup, BlockedSearch.Filter filter, int most) {
    return find(consumerGroup, filter.in(GroupState.PARKED), most, List::of).stream()
        .map(BlockedGroups::withPattern)
        .toList();
  }

  /** Returns those of the given groups that are parked, in the given order. */
  public List<BlockedGroup> parkedAmong(String consumerGroup, List<GroupKey> keys) {
    Set<GroupKey> wanted = new HashSet<>(keys);
    Map<GroupKey, BlockedGroup> parked = new HashMap<>();
    forEachParked(
        consumerGroup,
        group -> {
          if (wanted.contains(group.key())) {
            parked.put(group.key(), withPattern(group));
          }
        });
    return keys.stream().flatMap(key -> Stream.ofNullable(parked.get(key))).toList();
  }

  /**
   * Returns the groups that match a filter, with the first line of their errors.
   *
   * @param allCauses the causes of all groups; used only if the filter's period leaves out some
   *     groups
   */
  public List<BlockedGroup> find(
      String consumerGroup,
      BlockedSearch.Filter filter,
      int limit,
      Supplier<List<Cause>> allCauses) {
    ErrorSelection selection = new ErrorSelection(filter.error());
    int maxRows = filter.error().isPresent() ? Integer.MAX_VALUE : limit;
    jdbi.useTransaction(
        handle -> search.forEach(handle, consumerGroup, filter, maxRows, selection::add));
    if (selection.hasInexactMatch()
        && filter.period().filter(WaitingPeriods.Period::isPartial).isPresent()) {
      allCauses.get().stream()
          .filter(cause -> filter.reason().map(cause.reason()::equals).orElse(true))
          .forEach(selection::addCause);
    }
    return selection.groups().limit(limit).toList();
  }

  private void forEachParked(String consumerGroup, Consumer<BlockedGroup> action) {
    jdbi.useTransaction(
        handle ->
            heads.forEachBlocked(handle, consumerGroup, EnumSet.of(GroupState.PARKED), action));
  }

  private static BlockedGroup withPattern(BlockedGroup group) {
    return group.withError(ErrorPattern.of(group).text());
  }
}
