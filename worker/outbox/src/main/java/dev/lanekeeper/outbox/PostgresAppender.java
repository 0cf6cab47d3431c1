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

  /**
   * Ends the deadlock of two transactions that send to the same two groups in opposite order. The
   * server would look for it only after {@code deadlock_timeout}.
   *
   * <p>Before its second group, a transaction tries to lock the pair. If another has that lock, it
   * also has the second group and waits for the first, so this transaction gives way. It does so by
   * a lock timeout, because only an error of the server keeps a handler from catching it and
   * committing. Later groups take no lock, because a large batch could fill the server's lock
   * table.
   */
  private static final String GIVE_WAY =
      """
      select case when this_group is null or first_group in (this_group, 'paired') then null
                  when first_group = '' then set_config('lanekeeper.first_group', this_group, true)
                  when pg_try_advisory_xact_lock(hashtextextended(
                         concat(least(first_group, this_group), ' ', greatest(first_group, this_group)), 0))
                    then set_config('lanekeeper.first_group', 'paired', true)
                  else set_config('lock_timeout', '1ms', true)
             end
        from (select cast(? as text) as this_group,
                     coalesce(current_setting('lanekeeper.first_group', true), '') as first_group) sent
      """;

  private static final String APPEND =
      """
      with checked as (
        %s),
      advanced as (
        insert into outbox_group as known (topic, message_group, last_sequence)
        select ?, ?, 1
          from checked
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
    return String.format(
        Locale.ROOT, APPEND, GIVE_WAY, INSERT, onConflict, SynchronousCommit.turnOn(true));
  }

  @Override
  public long append(Connection transaction, OutboxMessage message, String id) throws SQLException {
    try (PreparedStatement statement =
        transaction.prepareStatement(EventIds.isDerived(id) ? appendUnlessTaken : append)) {
      // The worker retries a handler. Other callers may expect the SQL state of a deadlock.
      statement.setString(
          1, EventIds.hasCause() ? message.topic() + "/" + message.messageGroup() : null);
      statement.setString(2, message.topic());
      statement.setString(3, message.messageGroup());
      Appender.bindRow(statement, 3, message, id);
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
