package dev.lanekeeper.outbox;

import dev.lanekeeper.api.OutboxMessage;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;

/** Takes the group's next number from its counter, and then writes the row. */
final class CountingAppender implements Appender {
  /** Advances the counter of a group. Implementations are thread-safe. */
  interface Counter {
    /** Returns the next number, and locks the counter. Creates a missing one. */
    long next(Connection transaction, OutboxMessage message) throws SQLException;
  }

  private final Counter counter;
  private final String insert;
  private final NumberRelease release;

  CountingAppender(SqlDatabase database, Counter counter) {
    this.counter = counter;
    this.insert =
        database.translate(
            INSERT + "values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, current_timestamp, ?)");
    this.release = new NumberRelease(database);
  }

  @Override
  public long append(Connection transaction, OutboxMessage message, String id) throws SQLException {
    long sequence = counter.next(transaction, message);
    try (PreparedStatement statement = transaction.prepareStatement(insert)) {
      Appender.bindRow(statement, 0, message, id);
      statement.setLong(12, sequence);
      statement.executeUpdate();
      return sequence;
    } catch (SQLException failure) {
      throw release.after(failure, transaction, message, sequence);
    }
  }
}
