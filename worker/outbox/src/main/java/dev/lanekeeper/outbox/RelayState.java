package dev.lanekeeper.outbox;

import dev.lanekeeper.common.jdbc.Rows;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.Query;

/**
 * What the database shows of the relays of a topic that has unsent rows. Immutable.
 *
 * @param isRunning false if rows have waited for a minute in which no relay has held the claim or
 *     failed
 * @param failedSends the sends that have failed after their retries, while rows have been waiting
 * @param lastError the reason for the last of these failures
 */
public record RelayState(boolean isRunning, long failedSends, Optional<String> lastError) {
  private static final String NOT_RUNNING =
      "no relay runs; start 'producer-tool.jar relay' for this database and topic, or a worker whose handler takes the Outbox";

  /**
   * A relay that cannot connect holds no claim. By default, it records a failure at least every 46
   * s.
   */
  private static final Duration MAX_SILENCE = Duration.ofMinutes(1);

  private static final String FAILURES =
      """
      select failed_sends, last_error, failed_at
        from outbox_failure
       where topic = :topic
         and failed_at >= :oldest
      """;

  private static final String HELD_UNTIL =
      "select held_until from outbox_relay where topic = :topic";

  private record Failures(long failedSends, String lastError, Instant failedAt) {}

  static RelayState read(Handle handle, String topic, OutboxBacklog.Oldest oldest) {
    Query query =
        handle
            .createQuery(FAILURES)
            .bind("topic", topic)
            .bind("oldest", Timestamp.from(oldest.writtenAt()));
    Optional<Failures> failures = Rows.of(query, Failures.class).findOne();
    Instant limit = oldest.now().minus(MAX_SILENCE);
    boolean isRunning =
        failures.map(Failures::failedAt).orElse(oldest.writtenAt()).isAfter(limit)
            || handle
                .createQuery(HELD_UNTIL)
                .bind("topic", topic)
                .mapTo(Instant.class)
                .findOne()
                .filter(limit::isBefore)
                .isPresent();
    return new RelayState(
        isRunning,
        failures.map(Failures::failedSends).orElse(0L),
        failures.map(Failures::lastError));
  }

  /** Returns why rows wait, if that is known. The error of a relay that has ended is outdated. */
  public Optional<String> problem() {
    return isRunning ? lastError : Optional.of(NOT_RUNNING);
  }
}
