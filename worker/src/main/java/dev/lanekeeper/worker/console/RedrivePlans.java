package dev.lanekeeper.worker.console;

import dev.lanekeeper.engine.internal.operate.BulkSelection;
import dev.lanekeeper.engine.internal.operate.UnselectedGroups;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * Keeps the latest redrive plans in memory until an operator starts them. A plan is the list of
 * parked groups that an operator has selected for a redrive. Thread-safe.
 */
final class RedrivePlans {
  private static final int MAX_PLANS = 100;

  /** The maximum number of groups in all plans together. A group takes about half a kilobyte. */
  private static final int MAX_GROUPS = 300_000;

  private final Deque<RedrivePlan> newestFirst = new ArrayDeque<>();

  private volatile Optional<String> lastStarted = Optional.empty();

  /** Returns the id of the plan that this console started last. */
  Optional<String> lastStarted() {
    return lastStarted;
  }

  synchronized void markStarted(RedrivePlan plan) {
    newestFirst.remove(plan);
    lastStarted = Optional.of(plan.id());
  }

  synchronized RedrivePlan add(BulkSelection selection, UnselectedGroups others) {
    RedrivePlan plan = new RedrivePlan(selection, others);
    newestFirst.addFirst(plan);
    while (newestFirst.size() > 1 && exceedsLimits()) {
      newestFirst.removeLast();
    }
    return plan;
  }

  synchronized Optional<RedrivePlan> find(String id) {
    return newestFirst.stream().filter(plan -> plan.id().equals(id)).findFirst();
  }

  private boolean exceedsLimits() {
    return newestFirst.size() > MAX_PLANS
        || newestFirst.stream()
                .mapToLong(plan -> plan.groups().size() + (long) plan.selection().leftOut().size())
                .sum()
            > MAX_GROUPS;
  }
}
