package dev.lanekeeper.engine.internal.operate;

import dev.lanekeeper.core.store.blocked.BlockedGroup;
import java.util.List;

/**
 * The groups for an operator's action. A group with a partly applied message needs a repair first,
 * so it takes part only if the operator names it. Immutable.
 *
 * @param partlyApplied the groups that match the selection, but are left out
 */
public record BulkSelection(List<BlockedGroup> groups, List<BlockedGroup> partlyApplied) {
  /** Explains why a group is left out. */
  public static final String LEFT_OUT =
      "left out, because a message may be partly applied; repair it, and then name the group";

  public BulkSelection {
    groups = List.copyOf(groups);
    partlyApplied = List.copyOf(partlyApplied);
  }

  /** Selects groups that the operator has named one by one. */
  public static BulkSelection named(List<BlockedGroup> groups) {
    return new BulkSelection(groups, List.of());
  }

  /** Returns whether no group has matched. */
  public boolean isEmpty() {
    return groups.isEmpty() && partlyApplied.isEmpty();
  }
}
