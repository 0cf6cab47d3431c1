package dev.lanekeeper.outbox;

import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.jdbc.DatabaseEncoding;
import java.sql.Timestamp;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.JdbiException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records a relay's failed sends in the database, where every process can report them. The count
 * starts again once the rows that were waiting at the last failure have been sent. Thread-safe.
 */
record FailedSends(OutboxDatabase database, String topic) {
  private static final Logger log = LoggerFactory.getLogger(Relay.class);
  private static final int MAX_ERROR_LENGTH = 2000;

  private static final String INSERT_IF_ABSENT =
      """
      insert into outbox_failure
        (topic, failed_sends, last_error, failed_at)
      values
        (:topic, 0, '', current_timestamp)
      on conflict do nothing
      """;

  private static final String RESET_IF_OUTDATED =
      """
      update outbox_failure
         set failed_sends = 0
       where topic = :topic
         and failed_at < :oldest
      """;

  private static final String ADD =
      """
      update outbox_failure
         set failed_sends = failed_sends + :failed_sends,
             last_error = :last_error,
             failed_at = current_timestamp
       where topic = :topic
      """;

  /**
   * Adds failed sends, unless the outbox has nothing to send. Never throws a database failure,
   * because the relay does not depend on this record.
   */
  void add(int count, String error) {
    try {
      database.open().jdbi().useTransaction(handle -> add(handle, count, error));
    } catch (JdbiException | ProgramException failure) {
      log.debug("the failed sends of topic {} could not be recorded", topic, failure);
    }
  }

  private void add(Handle handle, int count, String error) {
    OutboxBacklog.oldest(handle, topic)
        .ifPresent(oldest -> {
          handle.createUpdate(INSERT_IF_ABSENT).bind("topic", topic).execute();
          handle
              .createUpdate(RESET_IF_OUTDATED)
              .bind("topic", topic)
              .bind("oldest", Timestamp.from(oldest.writtenAt()))
              .execute();
          handle
              .createUpdate(ADD)
              .bind("topic", topic)
              .bind("failed_sends", count)
              .bind("last_error", DatabaseEncoding.fit(handle, storable(error)))
              .execute();
        });
  }

  private static String storable(String error) {
    return error.substring(0, Math.min(error.length(), MAX_ERROR_LENGTH)).replace('\0', ' ');
  }
}
