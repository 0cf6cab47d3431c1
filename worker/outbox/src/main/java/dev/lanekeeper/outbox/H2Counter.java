package dev.lanekeeper.outbox;

import dev.lanekeeper.api.OutboxMessage;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/** Advances a counter in the embedded database. */
final class H2Counter implements CountingAppender.Counter {
  private static final String ADVANCE =
      """
      select last_sequence
        from final table (update outbox_group
                             set last_sequence = last_sequence + 1
                           where topic = ?
                             and message_group = ?)
      """;

  private static final String CREATE =
      """
      insert into outbox_group
        (topic, message_group, last_sequence)
      values
        (?, ?, 0)
      on conflict do nothing
      """;

  private final String advance;
  private final String create;

  H2Counter(SqlDatabase database) {
    this.advance = database.translate(ADVANCE);
    this.create = database.translate(CREATE);
  }

  @Override
  public long next(Connection transaction, OutboxMessage message) throws SQLException {
    try (PreparedStatement statement = transaction.prepareStatement(advance)) {
      Appender.bindGroup(statement, message);
      try (ResultSet row = statement.executeQuery()) {
        if (row.next()) {
          return row.getLong("last_sequence");
        }
      }
    }
    try (PreparedStatement statement = transaction.prepareStatement(create)) {
      Appender.bindGroup(statement, message);
      statement.executeUpdate();
    }
    return next(transaction, message);
  }
}
