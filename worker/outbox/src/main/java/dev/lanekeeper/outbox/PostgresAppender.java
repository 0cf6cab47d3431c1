package dev.lanekeeper.outbox;

import dev.lanekeeper.api.OutboxMessage;
import dev.lanekeeper.api.internal.EventIds;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.common.jdbc.SynchronousCommit;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.util.Locale;

/**
 * Takes the number and writes the row in one statement. It also makes the transaction's commit
 * durable: otherwise the relay could send an event whose transaction a crash then undoes.
 */
final class PostgresAppender implements Appender {
  private static final String UNIQUE_VIOLATION = "23505";

  private static final String APPEND =
      """
      with advanced as (
        insert into outbox_group as known (topic, message_group, last_sequence)
        values (?, ?, 1)
        on conflict (topic, message_group) do update set last_sequence = known.last_sequence + 1
        returning last_sequence),
      inserted as (
        %s
        select ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, current_timestamp, last_sequence
          from advanced
        %s
        returning 1)
      select last_sequence, (select count(*) from inserted) as written, %s
        from advanced
      """;

  private final String append;

  /** An error would end the transaction. */
  private final String appendUnlessTaken;

  private final NumberRelease release;

  PostgresAppender(SqlDatabase database) {
    this.append = database.translate(statement(""));
    this.appendUnlessTaken = database.translate(statement("on conflict do nothing"));
    this.release = new NumberRelease(database);
  }

  private static String statement(String onConflict) {
    return String.format(Locale.ROOT, APPEND, INSERT, onConflict, SynchronousCommit.turnOn(true));
  }

  @Override
  public long append(Connection transaction, OutboxMessage message, String id) throws SQLException {
    try (PreparedStatement statement =
        transaction.prepareStatement(EventIds.isDerived(id) ? appendUnlessTaken : append)) {
      Appender.bindGroup(statement, message);
      Appender.bindRow(statement, 2, message, id);
      try (ResultSet row = statement.executeQuery()) {
        row.next();
        long sequence = row.getLong("last_sequence");
        if (row.getLong("written") == 1) {
          return sequence;
        }
        var taken =
            new SQLIntegrityConstraintViolationException(
                "cannot send " + message + ": the outbox already has its id or its number",
                UNIQUE_VIOLATION);
        throw release.after(taken, transaction, message, sequence);
      }
    }
  }
}
