package dev.lanekeeper.worker.console;

import dev.lanekeeper.core.store.blocked.BlockedGroup;
import dev.lanekeeper.engine.internal.operate.BulkSelection;
import dev.lanekeeper.engine.internal.operate.UnselectedGroups;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;

/** The parked groups that an operator has selected for a redrive. Immutable. */
public final class RedrivePlan {
  /**
   * The id of this plan. It is reused as the id of the redrive request, so a plan can be started
   * only once.
   */
  private final String id = UUID.randomUUID().toString();

  private final List<BlockedGroup> groups;

  private final BulkSelection selection;
  private final UnselectedGroups others;

  RedrivePlan(BulkSelection selection, UnselectedGroups others) {
    this.groups = selection.groups();
    this.selection = selection;
    this.others = others;
  }

  public String id() {
    return id;
  }

  /** Returns the groups in the order of the redrive. */
  public List<BlockedGroup> groups() {
    return groups;
  }

  /** Returns the selection, which also has the groups that are left out. */
  public BulkSelection selection() {
    return selection;
  }

  public UnselectedGroups others() {
    return others;
  }

  public long messages() {
    return groups.stream().mapToLong(BlockedGroup::heldCount).sum();
  }

  /** Returns the number of groups for each error, the most frequent first. */
  public Map<String, Long> errors() {
    Map<String, Long> numbers =
        groups.stream()
            .collect(
                Collectors.groupingBy(
                    group -> group.error().orElse(""), LinkedHashMap::new, Collectors.counting()));
    return numbers.entrySet().stream()
        .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
        .collect(
            Collectors.toMap(
                Map.Entry::getKey, Map.Entry::getValue, (one, _) -> one, LinkedHashMap::new));
  }
}
