package dev.lanekeeper.benchmark.throughput;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jdbi.v3.core.Handle;

/**
 * The table of the {@link SoakHandler}. A repeat is a violation only within the retention of ids. A
 * later one is allowed by the manual, and occurs if the workers are so far behind that one of the
 * {@link Backlog}'s duplicates waits that long in the broker. Not thread-safe.
 */
final class SoakTable {
  private static final String REPEATS =
      """
      select previous, applied_at
        from (select applied_at, lag(applied_at) over (partition by number order by id) as previous
                from done) copies
       where previous is not null
      """;

  private static final String REORDERED =
      """
      select count(*)
        from (select number, lag(number) over (partition by message_group order by id) as previous
                from (select message_group, number, min(id) as id
                        from done group by message_group, number) first_copies) applied
       where number < previous
      """;

  private final Handle database;
  private final Duration retention;

  /** Creates the table. */
  SoakTable(Handle database, Duration retention) {
    this.database = database;
    this.retention = retention;
    database.execute(InsertHandlers.CREATE_TABLE);
    database.execute("alter table done add column applied_at timestamp default current_timestamp");
  }

  /** Counts the different messages. */
  long applied() {
    return database.select("select count(distinct number) from done").mapTo(Long.class).one();
  }

  /** Describes what is wrong, given the number of different messages that must be applied. */
  List<String> violations(long expected) {
    long missing = expected - applied();
    long reordered = database.select(REORDERED).mapTo(Long.class).one();
    long repeated = repeatIntervals().stream().filter(this::isWithinRetention).count();
    List<String> violations = new ArrayList<>();
    if (missing != 0) {
      violations.add(missing + " missing");
    }
    if (reordered > 0) {
      violations.add(reordered + " reordered");
    }
    if (repeated > 0) {
      violations.add(repeated + " repeated within " + retention.toSeconds() + " s");
    }
    return violations;
  }

  long repeatsAfterRetention() {
    return repeatIntervals().stream().filter(interval -> !isWithinRetention(interval)).count();
  }

  private boolean isWithinRetention(Duration interval) {
    return interval.compareTo(retention) < 0;
  }

  private List<Duration> repeatIntervals() {
    return database
        .select(REPEATS)
        .map((row, _) ->
            Duration.between(row.getTimestamp(1).toInstant(), row.getTimestamp(2).toInstant()))
        .list();
  }
}
