package dev.lanekeeper.e2e.cluster;

import java.util.List;
import java.util.Set;

/**
 * The result of an incident for some message groups, judged by the handler's table. Immutable.
 *
 * @param applied distinct messages
 * @param outOfOrder messages that were applied after a later one of their group
 */
record Tally(int sent, int applied, int twice, int outOfOrder, int reported) {

  static Tally of(Load load, ClusterWorker worker, Load.Group group) {
    List<Integer> numbers = worker.applied(group);
    int highest = 0;
    int outOfOrder = 0;
    for (int number : numbers) {
      outOfOrder += number < highest ? 1 : 0;
      highest = Math.max(highest, number);
    }
    int distinct = Set.copyOf(numbers).size();
    return new Tally(
        load.sent(group), distinct, numbers.size() - distinct, outOfOrder, worker.reported(group));
  }

  Tally plus(Tally other) {
    return new Tally(
        sent + other.sent,
        applied + other.applied,
        twice + other.twice,
        outOfOrder + other.outOfOrder,
        reported + other.reported);
  }

  boolean keepsGuarantees(boolean hasSequences) {
    return applied == sent
        && twice == 0
        && reported == outOfOrder
        && !(hasSequences && outOfOrder > 0);
  }
}
