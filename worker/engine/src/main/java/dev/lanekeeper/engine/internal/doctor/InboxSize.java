package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.engine.internal.store.Dialect;
import java.time.Duration;
import java.util.OptionalLong;
import org.jdbi.v3.core.Handle;

/**
 * The size and age of the inbox. Immutable.
 *
 * @param bytes the size with indexes, or of the whole file on H2; empty if unknown
 * @param age the age of the oldest recorded applied message; zero if there is none
 */
public record InboxSize(OptionalLong bytes, Duration age) {

  /** Selects the oldest applied message. Reads one index entry, whatever the table's size. */
  private static final String OLDEST =
      """
      select settled_at, current_timestamp as now
        from inbox
       where consumer_group = :consumer_group and fate = 'applied'
       order by settled_at
       fetch first 1 row only
      """;

  /** Reads the size and age without scanning the table. */
  public static InboxSize read(Handle handle, String consumerGroup) {
    Duration age =
        handle
            .createQuery(OLDEST)
            .bind("consumer_group", consumerGroup)
            .map(
                (row, context) ->
                    Duration.between(
                        row.getTimestamp("settled_at").toInstant(),
                        row.getTimestamp("now").toInstant()))
            .findOne()
            .orElse(Duration.ZERO);
    return new InboxSize(Dialect.of(handle).inboxBytes(handle), age);
  }

  /** Returns the average growth per day, or empty if the inbox is less than an hour old. */
  public OptionalLong bytesPerDay() {
    return bytes.isPresent() && age.toHours() > 0
        ? OptionalLong.of((long) (bytes.getAsLong() * (86_400.0 / age.toSeconds())))
        : OptionalLong.empty();
  }
}
