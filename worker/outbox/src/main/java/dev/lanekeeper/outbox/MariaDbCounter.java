package dev.lanekeeper.outbox;

import dev.lanekeeper.api.OutboxMessage;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/** Advances a counter in one statement, whose response has the number as its generated key. */
final class MariaDbCounter implements CountingAppender.Counter {
  /** An update would lock the gap of a missing row, so two new groups could deadlock. */
  private static final String ADVANCE =
      """
      insert into outbox_group
        (topic, message_group, last_sequence)
      values
        (?, ?, last_insert_id(1))
      on duplicate key update last_sequence = last_insert_id(last_sequence + 1)
      """;

  private final String advance;

  MariaDbCounter(SqlDatabase database) {
    this.advance = database.translate(ADVANCE);
  }

  @Override
  public long next(Connection transaction, OutboxMessage message) throws SQLException {
    try (PreparedStatement statement =
        transaction.prepareStatement(advance, Statement.RETURN_GENERATED_KEYS)) {
      Appender.bindGroup(statement, message);
      statement.executeUpdate();
      try (ResultSet key = statement.getGeneratedKeys()) {
        key.next();
        return key.getLong(1);
      }
    }
  }
}
