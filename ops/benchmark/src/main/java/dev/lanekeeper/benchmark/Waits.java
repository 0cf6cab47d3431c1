package dev.lanekeeper.benchmark;

import dev.lanekeeper.benchmark.throughput.Topic;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Tracks how long sent messages wait for their row. Times are in seconds. Not thread-safe. */
final class Waits {
  /** A message that has waited for longer than this belongs to a backlog. */
  private static final double NORMAL_WAIT = 1;

  private final Map<Topic.Entry, Double> sentAt = new HashMap<>();
  private final Map<String, Double> longestOfGroup = new HashMap<>();
  private double origin;
  private double backlogGoneAt;

  /** Forgets the waits so far, and counts those of the missing messages from now. */
  void restart(double now) {
    origin = now;
    backlogGoneAt = now;
    longestOfGroup.clear();
  }

  void sent(Topic.Entry entry, double now) {
    sentAt.put(entry, now);
  }

  /** Ignores a message that was seen before. */
  void seen(Topic.Entry entry, double now) {
    Double sent = sentAt.remove(entry);
    if (sent != null) {
      longestOfGroup.merge(entry.group(), now - Math.max(sent, origin), Math::max);
      if (now - sent > NORMAL_WAIT) {
        backlogGoneAt = now;
      }
    }
  }

  int lowestMissingNumber() {
    return sentAt.keySet().stream().mapToInt(Topic.Entry::number).min().orElse(Integer.MAX_VALUE);
  }

  /** Returns for how long there has been no backlog. */
  double calm(double now) {
    return sentAt.values().stream().anyMatch(sent -> now - sent > NORMAL_WAIT)
        ? 0
        : now - backlogGoneAt;
  }

  /** Returns the longest wait of each group. */
  List<Double> longest() {
    return List.copyOf(longestOfGroup.values());
  }

  /** Returns the number of groups that had a message in the backlog. */
  long delayedGroups() {
    return longestOfGroup.values().stream().filter(wait -> wait > NORMAL_WAIT).count();
  }

  double untilBacklogIsGone() {
    return backlogGoneAt - origin;
  }
}
