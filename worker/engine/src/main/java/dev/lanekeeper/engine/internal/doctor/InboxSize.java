package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.core.store.MessageQueries;
import dev.lanekeeper.core.store.sql.Dialect;
import java.time.Duration;
import java.util.OptionalLong;
import org.jdbi.v3.core.Jdbi;

/**
 * The size and age of the inbox. Immutable.
 *
 * @param bytes the size with indexes, or of the whole file on H2; empty if unknown
 * @param age the age of the oldest recorded applied message; zero if there is none
 */
public record InboxSize(OptionalLong bytes, Duration age) {

  /** Reads the size and age without scanning the table. */
  public static InboxSize read(Jdbi jdbi, String consumerGroup) {
    OptionalLong bytes = jdbi.withHandle(handle -> Dialect.of(handle).inboxBytes(handle));
    return new InboxSize(bytes, new MessageQueries(jdbi, consumerGroup).inboxAge());
  }

  /** Returns the average growth per day, or empty if the inbox is less than an hour old. */
  public OptionalLong bytesPerDay() {
    return bytes.isPresent() && age.toHours() > 0
        ? OptionalLong.of((long) (bytes.getAsLong() * (86_400.0 / age.toSeconds())))
        : OptionalLong.empty();
  }
}
