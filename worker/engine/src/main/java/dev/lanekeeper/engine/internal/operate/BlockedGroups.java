package dev.lanekeeper.engine.internal.operate;

import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.blocked.BlockedGroup;
import dev.lanekeeper.core.store.blocked.ErrorPattern;
import dev.lanekeeper.core.store.blocked.GroupHeads;
import dev.lanekeeper.core.store.group.GroupState;
import dev.lanekeeper.core.store.held.HeldMessages;
import dev.lanekeeper.core.store.held.Reason;
import dev.lanekeeper.engine.internal.operate.BulkSelection.LeftOut;
import dev.lanekeeper.engine.internal.operate.BulkSelection.Risk;
import dev.lanekeeper.engine.internal.store.BlockedSearch;
import dev.lanekeeper.engine.internal.store.WaitingPeriods;
import java.time.Instant;
import java.util.ArrayList;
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
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jdbi.v3.core.Jdbi;

/**
 * Aggregates blocked (waiting, parked or paused) groups by cause, and selects them by error. Takes
 * no locks. Thread-safe.
 */
public final class BlockedGroups {
  /**
   * The maximum number of separate causes, which limits memory use and the length of a report.
   * Further errors are combined into one entry.
   */
  public static final int MAX_CAUSES = 1000;

  /**
   * The text that replaces a group's error after an operator has corrected the payload of its
   * blocking message. A search for this text selects such groups.
   */
  public static final String CORRECTED = ErrorPattern.CORRECTED;

  private static final String OTHERS = "(other errors)";

  private final Jdbi jdbi;
  private final UnaryOperator<String> redaction;
  private final GroupHeads heads = new GroupHeads();
  private final BlockedSearch search = new BlockedSearch();

  public BlockedGroups(Jdbi jdbi) {
    this(jdbi, UnaryOperator.identity());
  }

  /**
   * Creates an instance that redacts errors before it aggregates or searches them, so that a search
   * cannot reveal the redacted text.
   */
  public BlockedGroups(Jdbi jdbi, UnaryOperator<String> redaction) {
    this.redaction = redaction;
    this.jdbi = jdbi;
  }

  /**
   * Groups that are blocked for the same reason and error. Immutable.
   *
   * @param error the error without ids and numbers, or an empty string
   * @param groups the number of groups
   * @param examples the few groups that were blocked first, oldest first; never empty
   */
  public record Cause(
      String topic,
      GroupState state,
      String reason,
      String error,
      int groups,
      List<Example> examples) {
    private static final int MAX_EXAMPLES = 3;

    /** A group, and the time at which it was blocked. Immutable. */
    public record Example(GroupKey key, Instant since) {}

    /** Returns the time at which the first group was blocked. */
    public Instant oldest() {
      return examples.getFirst().since();
    }

    /** Returns the name of the group that was blocked first. */
    public String example() {
      return examples.getFirst().key().name();
    }

    /**
     * Returns whether this cause stands for one error, rather than for all errors beyond the
     * maximum number of causes.
     */
    public boolean isSingleError() {
      return !error.equals(OTHERS);
    }

    private Cause and(Cause other) {
      List<Example> first =
          Stream.concat(examples.stream(), other.examples.stream())
              .sorted(Comparator.comparing(Example::since))
              .limit(MAX_EXAMPLES)
              .toList();
      return new Cause(topic, state, reason, error, groups + other.groups, first);
    }

    private List<Object> key() {
      return List.of(topic, state, reason, error);
    }
  }

  /** Returns the causes of the groups in these states, most frequent first. */
  public List<Cause> causes(String consumerGroup, Collection<GroupState> states) {
    Map<List<Object>, Cause> causes = new HashMap<>();
    jdbi.useTransaction(handle ->
        heads.forEachBlocked(
            handle,
            consumerGroup,
            states,
            group -> {
              Cause cause = cause(group, ErrorPattern.of(redact(group)).text());
              boolean isKept = causes.size() < MAX_CAUSES || causes.containsKey(cause.key());
              Cause counted = isKept ? cause : cause(group, OTHERS);
              causes.merge(counted.key(), counted, Cause::and);
            }));
    return causes.values().stream()
        .sorted(Comparator.comparingLong(Cause::groups).reversed().thenComparing(Cause::oldest))
        .toList();
  }

  private static Cause cause(BlockedGroup group, String error) {
    return new Cause(
        group.key().topic(),
        group.state(),
        group.reason().orElse(""),
        error,
        1,
        List.of(new Cause.Example(group.key(), group.changedAt())));
  }

  /**
   * Returns the parked groups of a topic, oldest first, with ids and numbers masked in their
   * errors.
   *
   * @param reason restricts the result to one parking reason
   * @param errorLike restricts the result to groups whose error matches this text; see {@link
   *     ErrorSelection}
   * @throws NotPossibleException if the error text is blank, which would select every group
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

  /** Selects among the groups that match a condition, without partly applied and reordered ones. */
  public BulkSelection withoutRisky(List<BlockedGroup> matching) {
    return withoutRisky(matching, Optional.empty());
  }

  /**
   * Selects among the groups that match a condition.
   *
   * @param namedReason the parking reason that the operator has asked for. Reordered groups take
   *     part only if it is theirs; partly applied ones never do
   */
  public BulkSelection withoutRisky(List<BlockedGroup> matching, Optional<String> namedReason) {
    // The reason of a group does not show a partly applied message behind its head.
    Set<GroupKey> partlyApplied = new HashSet<>();
    for (String name : matching.stream().map(it -> it.key().consumerGroup()).distinct().toList()) {
      jdbi.useHandle(
          handle -> partlyApplied.addAll(new HeldMessages().partlyAppliedGroups(handle, name)));
    }
    Optional<String> reordered = Optional.of(Reason.REORDERED.label());
    List<BlockedGroup> groups = new ArrayList<>();
    List<LeftOut> leftOut = new ArrayList<>();
    for (BlockedGroup group : matching) {
      if (partlyApplied.contains(group.key())) {
        leftOut.add(new LeftOut(group, Risk.PARTLY_APPLIED));
      } else if (group.reason().equals(reordered) && !namedReason.equals(reordered)) {
        leftOut.add(new LeftOut(group, Risk.REORDERED));
      } else {
        groups.add(group);
      }
    }
    return new BulkSelection(groups, leftOut);
  }

  /** Returns a group if it is parked. */
  public Optional<BlockedGroup> parked(GroupKey key) {
    return jdbi.withHandle(handle -> heads.blocked(handle, key))
        .map(this::redact)
        .filter(group -> group.state() == GroupState.PARKED)
        .map(BlockedGroups::withPattern);
  }

  /**
   * Returns the parked groups that match a filter, oldest first, or sorted by name if the filter
   * has a name prefix.
   */
  public List<BlockedGroup> parked(String consumerGroup, BlockedSearch.Filter filter, int limit) {
    return find(consumerGroup, filter.in(GroupState.PARKED), limit, List::of).groups().stream()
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
   * The result of a search. Immutable.
   *
   * @param omitsLongerErrors whether the text has matched an error exactly, so that groups whose
   *     error only contains it are left out. For a time range, these may be outside that range
   */
  public record Matches(List<BlockedGroup> groups, boolean omitsLongerErrors) {}

  /**
   * Returns the groups that match a filter, with the first line of their errors.
   *
   * @param allCauses supplies the errors of all groups, including those outside the filter's time
   *     range. A search text that equals one of these errors is matched exactly instead of as a
   *     substring, so that the time range does not change the kind of match
   */
  public Matches find(
      String consumerGroup,
      BlockedSearch.Filter filter,
      int limit,
      Supplier<List<Cause>> allCauses) {
    ErrorSelection selection = new ErrorSelection(filter.error());
    int maxRows = filter.error().isPresent() ? Integer.MAX_VALUE : limit;
    jdbi.useTransaction(handle ->
        search.forEach(
            handle, consumerGroup, filter, maxRows, group -> selection.add(redact(group))));
    boolean isPartial = filter.period().filter(WaitingPeriods.Period::isPartial).isPresent();
    if (selection.hasInexactMatch() && isPartial) {
      allCauses.get().stream()
          .filter(cause -> filter.reason().map(cause.reason()::equals).orElse(true))
          .forEach(selection::addCause);
    }
    return new Matches(
        selection.groups().limit(limit).toList(),
        selection.hasOmittedMatch() || (isPartial && selection.isExact()));
  }

  private void forEachParked(String consumerGroup, Consumer<BlockedGroup> action) {
    jdbi.useTransaction(handle ->
        heads.forEachBlocked(
            handle,
            consumerGroup,
            EnumSet.of(GroupState.PARKED),
            group -> action.accept(redact(group))));
  }

  private BlockedGroup redact(BlockedGroup group) {
    return group.error().map(redaction).map(group::withError).orElse(group);
  }

  private static BlockedGroup withPattern(BlockedGroup group) {
    return group.withError(ErrorPattern.of(group).text());
  }
}
