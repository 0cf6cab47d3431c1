package dev.lanekeeper.engine.internal.operate;

import dev.lanekeeper.core.store.blocked.BlockedGroup;
import java.util.List;

/**
 * The groups for an operator's action. A group with a partly applied or an overtaken message needs
 * a decision of its own, so a selection of many groups leaves it out. Immutable.
 *
 * @param leftOut the groups that match the selection, but do not take part
 */
public record BulkSelection(List<BlockedGroup> groups, List<LeftOut> leftOut) {
  /** The reason to leave a group out. */
  public enum Risk {
    PARTLY_APPLIED("a message may be partly applied", "repair it"),
    REORDERED("a reordered message can overwrite newer data", "check it");

    private final String description;
    private final String remedy;

    Risk(String description, String remedy) {
      this.description = description;
      this.remedy = remedy;
    }

    public String description() {
      return description;
    }

    /** Returns the text that follows the group's name in a result. */
    public String explanation() {
      return "left out, because " + description + "; " + remedy + ", and then name the group";
    }
  }

  /** A group that is left out. Immutable. */
  public record LeftOut(BlockedGroup group, Risk risk) {}

  public BulkSelection {
    groups = List.copyOf(groups);
    leftOut = List.copyOf(leftOut);
  }

  /** Selects groups that the operator has named one by one. */
  public static BulkSelection named(List<BlockedGroup> groups) {
    return new BulkSelection(groups, List.of());
  }

  /** Returns the groups that are left out for one risk. */
  public List<BlockedGroup> leftOutFor(Risk risk) {
    return leftOut.stream().filter(it -> it.risk() == risk).map(LeftOut::group).toList();
  }

  /** Returns whether no group has matched. */
  public boolean isEmpty() {
    return groups.isEmpty() && leftOut.isEmpty();
  }
}
