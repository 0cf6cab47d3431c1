package dev.lanekeeper.core.store.group;

import java.time.Duration;
import java.util.Map;

/**
 * The numbers of blocked groups and stored messages, for gauges. Groups that are not blocked,
 * including ended groups, are not counted, because there can be millions. Immutable.
 *
 * @param groups the numbers of waiting, parked and paused groups
 * @param held the number of held messages
 * @param dead the number of dead letters
 * @param recoverable the number of messages that were given up while every message failed, and have
 *     automatic redrives left
 * @param oldestHeld the age of the oldest held message, by the database's clock
 * @param redriven the number of redriven messages
 */
public record GroupCounts(
    Map<GroupState, Long> groups,
    long held,
    long dead,
    long recoverable,
    Duration oldestHeld,
    long redriven) {

  public static final GroupCounts EMPTY = new GroupCounts(Map.of(), 0, 0, 0, Duration.ZERO, 0);

  public GroupCounts {
    groups = Map.copyOf(groups);
  }
}
