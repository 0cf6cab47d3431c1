package dev.lanekeeper.outbox;

import dev.lanekeeper.common.jdbc.Rows;
import dev.lanekeeper.common.output.CountText;
import dev.lanekeeper.common.output.DurationText;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.statement.Query;

/**
 * The unsent outbox rows of one topic. Immutable.
 *
 * @param oldestAge the time since the first unsent row was written, by the database's clock
 * @param failedSends the sends that have failed after their retries, while rows have been waiting
 * @param lastError the reason for the last of these failures
 */
public record OutboxBacklog(
    String topic, long unsent, Duration oldestAge, long failedSends, Optional<String> lastError) {
  /** Twice the default lease, so that the takeover from a crashed relay is not reported. */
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

  private static final String FAILURES =
      """
      select failed_sends, last_error
        from outbox_failure
       where topic = :topic
         and failed_at >= :oldest
      """;

  /** The time at which a topic's first unsent row was written, and the database's time. */
  record Oldest(Instant writtenAt, Instant now) {}

  private record Failures(long failedSends, String lastError) {}

  /**
   * Reads the topics that have unsent rows, sorted by name. Needs one statement if the outbox is
   * empty.
   */
  public static List<OutboxBacklog> read(Jdbi jdbi) {
    return jdbi.withHandle(
        handle ->
            allTopics(handle).stream()
                .sorted()
                .flatMap(
                    topic -> oldest(handle, topic).map(row -> read(handle, topic, row)).stream())
                .toList());
  }

  private static OutboxBacklog read(Handle handle, String topic, Oldest oldest) {
    Query query =
        handle
            .createQuery(FAILURES)
            .bind("topic", topic)
            .bind("oldest", Timestamp.from(oldest.writtenAt()));
    Optional<Failures> failures = Rows.of(query, Failures.class).findOne();
    return new OutboxBacklog(
        topic,
        handle.createQuery(COUNT).bind("topic", topic).mapTo(Long.class).one(),
        Collections.max(List.of(Duration.ZERO, Duration.between(oldest.writtenAt(), oldest.now()))),
        failures.map(Failures::failedSends).orElse(0L),
        failures.map(Failures::lastError));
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

  /** Returns whether the oldest row has waited for a minute. */
  public boolean isStuck() {
    return oldestAge.compareTo(STUCK_AFTER) >= 0;
  }

  /** Describes the backlog in one line. */
  public String describe() {
    return "topic "
        + topic
        + " has "
        + CountText.of(unsent, "unsent message")
        + ", the oldest for "
        + DurationText.of(oldestAge)
        + lastError
            .map(error -> "; " + CountText.of(failedSends, "failed send") + ", the last: " + error)
            .orElse("");
  }
}
