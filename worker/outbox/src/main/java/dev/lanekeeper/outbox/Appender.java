package dev.lanekeeper.outbox;

import dev.lanekeeper.api.MessageAttributes;
import dev.lanekeeper.api.OutboxMessage;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.common.tracing.TraceContext;
import io.opentelemetry.context.Context;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Optional;

/**
 * Writes an outbox row with the next number of its group, which stays locked until the transaction
 * ends. Implementations are thread-safe.
 */
sealed interface Appender permits CountingAppender, PostgresAppender {
  /** Begins the insert of a row. Its values follow. */
  String INSERT =
      """
      insert into outbox
        (topic, message_group, source, event_id, type, subject, content_type, tag,
         last_in_sequence, trace_parent, body, event_time, sequence)
      """;

  static Appender of(SqlDatabase database) {
    return switch (database.product()) {
      case POSTGRESQL -> new PostgresAppender(database);
      case MARIADB -> new CountingAppender(database, new MariaDbCounter(database));
      case H2 -> new CountingAppender(database, new H2Counter(database));
    };
  }

  /**
   * Returns the number of the new row. A failure uses no number, even if the caller ignores it and
   * commits.
   *
   * @throws SQLException with an SQL state of class 23 if the id is taken. For a derived id, the
   *     transaction can continue
   */
  long append(Connection transaction, OutboxMessage message, String id) throws SQLException;

  /** Binds topic and group as the first two parameters. */
  static void bindGroup(PreparedStatement statement, OutboxMessage message) throws SQLException {
    statement.setString(1, message.topic());
    statement.setString(2, message.messageGroup());
  }

  /** Binds the columns of {@link #INSERT} up to the body, after some other parameters. */
  static void bindRow(PreparedStatement statement, int offset, OutboxMessage message, String id)
      throws SQLException {
    statement.setString(offset + 1, message.topic());
    statement.setString(offset + 2, message.messageGroup());
    statement.setString(offset + 3, message.source());
    statement.setString(offset + 4, id);
    statement.setString(offset + 5, message.type());
    statement.setString(offset + 6, message.subject().orElse(null));
    statement.setString(offset + 7, message.contentType());
    statement.setString(offset + 8, message.tag());
    statement.setBoolean(offset + 9, message.lastInSequence());
    statement.setString(
        offset + 10, message.traceParent().or(Appender::currentTraceParent).orElse(null));
    statement.setBytes(offset + 11, message.body());
  }

  private static Optional<String> currentTraceParent() {
    return Optional.ofNullable(
        TraceContext.properties(Context.current()).get(MessageAttributes.TRACE_PARENT));
  }
}
