package dev.lanekeeper.outbox;

import dev.lanekeeper.common.jdbc.Rows;
import dev.lanekeeper.common.output.CountText;
import dev.lanekeeper.common.output.DurationText;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/**
 * The unsent outbox rows of one topic. Immutable.
 *
 * @param oldestAge the time since the first unsent row was written, by the database's clock
 */
public record OutboxBacklog(String topic, long unsent, Duration oldestAge, RelayState relay) {
  /** Longer than the default claims, so that the takeover from a crashed relay is not reported. */
  private static final Duration STUCK_AFTER = Duration.ofMinutes(1);

  /** One lookup for each topic. A {@code select distinct} may read every row. */
  private static final String NEXT_TOPIC = "select min(topic) from outbox where topic > :previous";

  private static final String OLDEST =
      """
      select written_at, current_timestamp as now
        from outbox force index (outbox_by_state)
       where topic = :topic
         and sent_at is null
       order by number
       fetch first 1 row only
      """;

  private static final String COUNT =
      """
      select count(*)
        from outbox force index (outbox_by_state)
       where topic = :topic
         and sent_at is null
      """;

  /** The time at which a topic's first unsent row was written, and the database's time. */
  record Oldest(Instant writtenAt, Instant now) {
    Duration timeSince(Instant time) {
      return Collections.max(List.of(Duration.ZERO, Duration.between(time, now)));
    }
  }

  /**
   * Reads the topics that have unsent rows, sorted by name. Needs one statement if the outbox is
   * empty.
   */
  public static List<OutboxBacklog> read(Jdbi jdbi) {
    return jdbi.withHandle(handle ->
        allTopics(handle).stream()
            .sorted()
            .flatMap(topic -> oldest(handle, topic).map(row -> read(handle, topic, row)).stream())
            .toList());
  }

  private static OutboxBacklog read(Handle handle, String topic, Oldest oldest) {
    return new OutboxBacklog(
        topic,
        handle.createQuery(COUNT).bind("topic", topic).mapTo(Long.class).one(),
        oldest.timeSince(oldest.writtenAt()),
        RelayState.read(handle, topic, oldest));
  }

  /** Returns the topics that have unsent rows. */
  static List<String> topics(Handle handle) {
    return allTopics(handle).stream().filter(topic -> oldest(handle, topic).isPresent()).toList();
  }

  /** Returns the topics that have any rows. */
  public static List<String> allTopics(Handle handle) {
    Function<String, Optional<String>> after =
        previous ->
            handle.createQuery(NEXT_TOPIC).bind("previous", previous).mapTo(String.class).findOne();
    return Stream.iterate(after.apply(""), Optional::isPresent, topic -> topic.flatMap(after))
        .map(Optional::orElseThrow)
        .toList();
  }

  static Optional<Oldest> oldest(Handle handle, String topic) {
    return Rows.of(handle.createQuery(OLDEST).bind("topic", topic), Oldest.class).findOne();
  }

  public long failedSends() {
    return relay.failedSends();
  }

  public Optional<String> lastError() {
    return relay.lastError();
  }

  /** Returns whether the oldest row has waited for a minute. */
  public boolean isStuck() {
    return oldestAge.compareTo(STUCK_AFTER) >= 0;
  }

  /** Describes the backlog in one line. */
  public String describe() {
    String failures =
        relay.isRunning() ? CountText.of(failedSends(), "failed send") + ", the last: " : "";
    return "topic "
        + topic
        + " has "
        + CountText.of(unsent, "unsent message")
        + ", the oldest for "
        + DurationText.of(oldestAge)
        + relay.problem().map(problem -> "; " + failures + problem).orElse("");
  }
}
