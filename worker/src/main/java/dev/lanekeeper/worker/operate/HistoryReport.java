package dev.lanekeeper.worker.operate;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.group.GroupEvent;
import dev.lanekeeper.worker.store.ExpiredDetails;
import dev.lanekeeper.worker.store.FoundMessage;
import dev.lanekeeper.worker.store.MessageLookups;
import dev.lanekeeper.worker.store.Period;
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
   * @param isCut whether the limit has left out older events
   * @param expired describes what is, or may be, no longer stored
   */
  public record History(
      GroupKey key, List<Timeline.Entry> entries, boolean isCut, List<String> expired) {}

  /**
   * Returns the latest events of a group in a period.
   *
   * @param topic may be empty if only one topic has a group of this name
   * @throws dev.lanekeeper.engine.internal.operate.NotPossibleException if the group is unknown or
   *     ambiguous
   */
  public History of(
      String consumerGroup, Optional<String> topic, String name, Period period, int limit) {
    return of(known.find(consumerGroup, topic, name), period, limit);
  }

  /** Returns the fate of an expired event with this id, unless the text names a group. */
  public List<Timeline.Entry> ofExpiredEvent(String consumerGroup, String text) {
    return new ReportQueries(jdbi, consumerGroup).topicsOf(text).isEmpty()
        ? jdbi.withHandle(handle -> new ExpiredDetails(handle).ofEvent(consumerGroup, text))
        : List.of();
  }

  /** Returns the latest events of the group with this key. */
  public History of(GroupKey key, int limit) {
    return of(key, Period.ALL, limit);
  }

  private History of(GroupKey key, Period period, int limit) {
    List<Timeline.Entry> found =
        jdbi.inTransaction(handle -> timeline.last(handle, key, period, limit + 1L));
    boolean isCut = found.size() > limit;
    return new History(
        key,
        withArrivalsFirst(
            isCut ? found.subList(1, found.size()) : found, !isCut && period.equals(Period.ALL)),
        isCut,
        // This comes last, so that it covers a purge during the first query.
        jdbi.withHandle(handle -> new ExpiredDetails(handle).ofGroup(key, period.since())));
  }

  /** Reads the body and result of a message in the inbox; empty if its row has expired. */
  public Optional<FoundMessage.Content> content(String consumerGroup, DedupKey key) {
    return jdbi.withHandle(handle -> MessageLookups.inboxContent(handle, consumerGroup, key));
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
