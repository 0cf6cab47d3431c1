package dev.lanekeeper.outbox;

import dev.lanekeeper.api.OutboxMessage;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;

/** Returns a number that no row has got to its group, so that no gap remains. Thread-safe. */
final class NumberRelease {
  /** If the server has rolled back, another transaction may have used the number meanwhile. */
  private static final String RELEASE =
      """
      update outbox_group
         set last_sequence = last_sequence - 1
       where topic = ?
         and message_group = ?
         and last_sequence = ?
         and not exists (select 1
                           from outbox used
                          where used.topic = outbox_group.topic
                            and used.message_group = outbox_group.message_group
                            and used.sequence = outbox_group.last_sequence)
      """;

  private final String release;

  NumberRelease(SqlDatabase database) {
    this.release = database.translate(RELEASE);
  }

  /** Releases the number, and returns the failure for the caller to throw. */
  SQLException after(
      SQLException failure, Connection transaction, OutboxMessage message, long sequence) {
    try (PreparedStatement statement = transaction.prepareStatement(release)) {
      Appender.bindGroup(statement, message);
      statement.setLong(3, sequence);
      statement.executeUpdate();
    } catch (SQLException unreleased) {
      failure.addSuppressed(unreleased);
    }
    return failure;
  }
}
