package dev.lanekeeper.engine.internal.store;

import dev.lanekeeper.common.jdbc.Rows;
import dev.lanekeeper.core.store.sql.Dialect;
import dev.lanekeeper.outbox.OutboxBacklog;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.Query;

/**
 * How many rows a day a consumer group and the outbox add, by the last 24 hours. Immutable.
 *
 * @param bodyBytes the mean size of a body in the inbox
 * @param expiringGroups new groups that end, or have no sequence numbers
 * @param sequences new groups with sequence numbers, less those that end
 */
public record DailyRows(
    double messages,
    double bodyBytes,
    double expiringGroups,
    double sequences,
    double effects,
    double history,
    double sent,
    double outboxGroups) {
  private static final Duration DAY = Duration.ofDays(1);

  /** A few messages within a moment are no rate. */
  private static final Duration MIN_PERIOD = Duration.ofHours(1);

  /** With more rows a day, the newest ones give the rate. */
  private static final int MAX_COUNTED = 500_000;

  private static final int SAMPLE_SIZE = 5000;

  private static final String COUNT =
      """
      select count(*) as number, min(%2$s) as first_counted, (select min(%2$s) from %1$s) as first_stored
        from (select %2$s from %1$s and %2$s > :since
               order by %2$s desc fetch first :limit rows only) counted
      """;

  private static final String APPLIED = "inbox where consumer_group = :name and fate = 'applied'";
  private static final String EFFECTS = "effect where consumer_group = :name and state = 'done'";
  private static final String HISTORY = "group_history where consumer_group = :name";
  private static final String SENT = "outbox where topic = :name";

  private static final String LATEST_MESSAGES =
      """
      select known.name, known.changed_at, latest.settled_at, latest.body_bytes,
             latest.sequence is not null as is_numbered,
             (latest.sequence = coalesce(known.first_sequence, 1)) is true as is_first,
             (latest.sequence = known.last_sequence and known.state = 'ended') is true as is_last
        from (select topic, message_group, sequence, settled_at,
                     coalesce(octet_length(body), 0) as body_bytes
                from inbox
               where consumer_group = :name and fate = 'applied'
               order by settled_at desc fetch first :limit rows only) latest
        join message_group known
          on known.consumer_group = :name and known.topic = latest.topic
         and known.name = latest.message_group
       order by latest.settled_at
      """;

  private static final String SHARE_OF_NEW_GROUPS =
      """
      select coalesce(avg(case when sequence = 1 then 1.0 else 0.0 end), 0)
        from (select sequence from outbox
               where topic = :name and sent_at is not null
               order by sent_at desc fetch first :limit rows only) latest
      """;

  private record Count(
      long number, Optional<Instant> firstCounted, Optional<Instant> firstStored) {}

  private record Sample(
      String name,
      Instant changedAt,
      Instant settledAt,
      long bodyBytes,
      boolean isNumbered,
      boolean isFirst,
      boolean isLast) {}

  /** Reads the rates with a limited number of rows from each table. */
  public static DailyRows read(Handle handle, String consumerGroup) {
    double messages = perDay(handle, APPLIED, "settled_at", consumerGroup);
    List<Sample> latest =
        Rows.of(sample(handle, LATEST_MESSAGES, consumerGroup), Sample.class).list();
    double scale = messages / Math.max(1, latest.size());
    long started = latest.stream().filter(Sample::isFirst).count();
    long ended = latest.stream().filter(Sample::isLast).count();
    long unnumbered =
        latest.stream()
            .filter(row -> !row.isNumbered && !row.changedAt.isBefore(latest.getFirst().settledAt))
            .map(Sample::name)
            .distinct()
            .count();
    double sent = 0;
    double outboxGroups = 0;
    for (String topic : OutboxBacklog.allTopics(handle)) {
      double ofTopic = perDay(handle, SENT, "sent_at", topic);
      sent += ofTopic;
      outboxGroups +=
          ofTopic * sample(handle, SHARE_OF_NEW_GROUPS, topic).mapTo(Double.class).one();
    }
    return new DailyRows(
        messages,
        latest.stream().mapToLong(Sample::bodyBytes).average().orElse(0),
        scale * (ended + unnumbered),
        scale * Math.max(0, started - ended),
        perDay(handle, EFFECTS, "changed_at", consumerGroup),
        perDay(handle, HISTORY, "first_at", consumerGroup),
        sent,
        outboxGroups);
  }

  private static Query sample(Handle handle, String sql, String name) {
    return handle.createQuery(sql).bind("name", name).bind("limit", SAMPLE_SIZE);
  }

  private static double perDay(Handle handle, String rows, String timeColumn, String name) {
    Instant now = Dialect.of(handle).now(handle);
    Query query =
        handle
            .createQuery(String.format(Locale.ROOT, COUNT, rows, timeColumn))
            .bind("name", name)
            .bind("since", Timestamp.from(now.minus(DAY)))
            .bind("limit", MAX_COUNTED);
    Count count = Rows.of(query, Count.class).one();
    Duration age = Duration.between(count.firstStored.orElse(now), now);
    Duration period =
        count.number == MAX_COUNTED
            ? Duration.between(count.firstCounted.orElseThrow(), now)
            : Collections.min(List.of(DAY, Collections.max(List.of(MIN_PERIOD, age))));
    return (double) count.number * DAY.toSeconds() / Math.max(1, period.toSeconds());
  }
}
