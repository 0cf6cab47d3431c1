package dev.lanekeeper.engine.internal.operate;

import dev.lanekeeper.common.output.CountText;
import dev.lanekeeper.core.config.CoreSettings;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.blocked.BlockedGroup;
import dev.lanekeeper.core.store.blocked.RedriveSchedule;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Jdbi;

/**
 * Counts the parked groups outside an operator's redrive that workers may redrive by themselves.
 * Immutable.
 *
 * @param recovering the groups that were parked while every message failed
 * @param delayed the further groups to which {@code --redrive-after} applies. The database does not
 *     record whether the workers have that setting
 */
public record UnselectedGroups(long recovering, long delayed) {

  /** Counts the groups of these consumer groups that are not selected. */
  public static UnselectedGroups read(
      Jdbi jdbi, List<String> consumerGroups, List<BlockedGroup> selected) {
    Set<GroupKey> keys = selected.stream().map(BlockedGroup::key).collect(Collectors.toSet());
    RedriveSchedule schedule = new RedriveSchedule();
    LongAdder recovering = new LongAdder();
    LongAdder delayed = new LongAdder();
    for (String name : consumerGroups) {
      jdbi.useTransaction(handle ->
          schedule.forEachCandidate(
              handle,
              name,
              group -> {
                if (!keys.contains(group.key())) {
                  (group.isRecovery() ? recovering : delayed).increment();
                }
              }));
    }
    return new UnselectedGroups(recovering.sum(), delayed.sum());
  }

  /** Returns a note for the operator about each kind of group that exists. */
  public List<String> notes() {
    List<String> notes = new ArrayList<>();
    if (recovering > 0) {
      notes.add(
          note("The workers will redrive ", recovering, ", parked while every message failed,"));
    }
    if (delayed > 0) {
      notes.add(note("Workers with " + CoreSettings.REDRIVE_AFTER + " can redrive ", delayed, ""));
    }
    return notes;
  }

  private static String note(String start, long groups, String cause) {
    return start
        + CountText.of(groups, "other group")
        + cause
        + " by themselves. The limits of this redrive do not apply to that. To prevent it, pause those groups.";
  }
}
