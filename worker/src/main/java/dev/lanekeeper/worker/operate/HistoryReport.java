package dev.lanekeeper.worker.operate;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.group.GroupEvent;
import dev.lanekeeper.worker.store.ExpiredDetails;
import dev.lanekeeper.worker.store.ReportQueries;
import dev.lanekeeper.worker.store.Timeline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Jdbi;

/** Reads the history of message groups. Takes no locks. Thread-safe. */
public final class HistoryReport {
  private final Jdbi jdbi;
  private final KnownGroups known;
  private final Timeline timeline = new Timeline();

  public HistoryReport(Jdbi jdbi) {
    this.jdbi = jdbi;
    this.known = new KnownGroups(jdbi);
  }

  /**
   * The events of a group in chronological order. Immutable.
   *
   * @param isComplete false if older events were omitted
   * @param expiry describes the earlier events, if their details are known to have expired
   */
  public record History(
      GroupKey key, List<Timeline.Entry> entries, boolean isComplete, Optional<String> expiry) {}

  /**
   * Returns the latest events of a group.
   *
   * @param topic may be empty if only one topic has a group of this name
   * @throws dev.lanekeeper.engine.internal.operate.NotPossibleException if the group is unknown or
   *     ambiguous
   */
  public History of(String consumerGroup, Optional<String> topic, String name, int limit) {
    return of(known.find(consumerGroup, topic, name), limit);
  }

  /** Returns the fate of an expired event with this id, unless the text names a group. */
  public List<Timeline.Entry> ofExpiredEvent(String consumerGroup, String text) {
    return new ReportQueries(jdbi, consumerGroup).topicsOf(text).isEmpty()
        ? jdbi.withHandle(handle -> new ExpiredDetails(handle).ofEvent(consumerGroup, text))
        : List.of();
  }

  /** Returns the latest events of the group with this key. */
  public History of(GroupKey key, int limit) {
    List<Timeline.Entry> newest = jdbi.withHandle(handle -> timeline.last(handle, key, limit + 1));
    boolean isComplete = newest.size() <= limit;
    List<Timeline.Entry> entries = (isComplete ? newest : newest.subList(0, limit)).reversed();
    return new History(
        key,
        withArrivalsFirst(entries, isComplete),
        isComplete,
        jdbi.withHandle(handle -> new ExpiredDetails(handle).ofGroup(key)));
  }

  /**
   * Moves or inserts each message's arrival event so that it precedes the message's first failure.
   * This is needed because the database stores only the time of the last delivery, and no arrival
   * time for a message that is still being retried.
   */
  private static List<Timeline.Entry> withArrivalsFirst(
      List<Timeline.Entry> entries, boolean isComplete) {
    Set<Optional<DedupKey>> recorded =
        entries.stream()
            .filter(Timeline.Entry::isArrival)
            .map(Timeline.Entry::id)
            .collect(Collectors.toSet());
    Set<Optional<DedupKey>> arrived = new HashSet<>();
    Set<Optional<DedupKey>> moved = new HashSet<>();
    List<Timeline.Entry> ordered = new ArrayList<>();
    for (Timeline.Entry entry : entries) {
      if (entry.isArrival()) {
        arrived.add(entry.id());
        if (moved.remove(entry.id())) {
          continue;
        }
      } else if (entry.event().equals(GroupEvent.FAILED.label())
          && (isComplete || recorded.contains(entry.id()))
          && arrived.add(entry.id())) {
        moved.add(entry.id());
        ordered.add(entry.asArrival());
      }
      ordered.add(entry);
    }
    return ordered;
  }

  /**
   * Returns the groups with the most duplicates, conflicts and retries.
   *
   * @param since how far to look back
   */
  public List<Timeline.Repeats> repeats(String consumerGroup, Duration since, int limit) {
    return timeline.repeats(jdbi, consumerGroup, since, limit);
  }
}
