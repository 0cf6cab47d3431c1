package dev.lanekeeper.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lanekeeper.api.Fingerprint;
import dev.lanekeeper.api.MessageAttributes;
import dev.lanekeeper.api.Outbox;
import dev.lanekeeper.api.OutboxMessage;
import dev.lanekeeper.api.internal.EventIds;
import dev.lanekeeper.common.broker.Names;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.common.jdbc.SynchronousCommit;
import dev.lanekeeper.common.send.MessageLimits;
import dev.lanekeeper.common.tracing.TraceContext;
import io.opentelemetry.context.Context;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Writes outbox rows on the caller's connection, whose session it does not change. On PostgreSQL,
 * it makes that transaction's commit durable: otherwise the relay could send an event whose
 * transaction a crash then undoes. Thread-safe.
 */
public final class JdbcOutbox implements Outbox {
  private static final String BEGIN_GROUP =
      """
      insert into outbox_group
        (topic, message_group, last_sequence)
      values
        (?, ?, 0)
      on conflict do nothing
      """;

  private static final String LOCK_GROUP =
      """
      select last_sequence%s
        from outbox_group
       where topic = ?
         and message_group = ?
         for update
      """;

  private static final String INSERT =
      """
      insert into outbox
        (topic, message_group, sequence, source, event_id, type, subject, event_time,
         content_type, tag, last_in_sequence, trace_parent, body)
      values
        (?, ?, ?, ?, ?, ?, ?, current_timestamp, ?, ?, ?, ?, ?)
      """;

  private static final String ADVANCE_GROUP =
      """
      update outbox_group
         set last_sequence = last_sequence + 1
       where topic = ?
         and message_group = ?
      """;

  private static final String FIND =
      """
      select sequence, body
        from outbox
       where topic = ?
         and source = ?
         and event_id = ?
      """;

  /** MariaDB and MySQL index only a digest of the three columns. */
  private static final String FIND_BY_DIGEST =
      """
      select sequence, body
        from outbox
       where event_key = ?
      """;

  private final boolean findsByDigest;
  private final String find;
  private final String beginGroup;
  private final String lockGroup;
  private final String insert;
  private final String advanceGroup;
  private final Consumer<String> wakeRelay;

  /**
   * Creates an outbox for the syntax and the schema of a database.
   *
   * @param wakeRelay notifies the relay, which sends outbox rows to RocketMQ, that a message was
   *     committed for the given topic
   */
  public JdbcOutbox(SqlDatabase database, Consumer<String> wakeRelay) {
    this.findsByDigest = database.product() == DatabaseProduct.MARIADB;
    this.find = database.translate(findsByDigest ? FIND_BY_DIGEST : FIND);
    this.beginGroup = database.translate(BEGIN_GROUP);
    String durableCommit =
        database.product() == DatabaseProduct.POSTGRESQL
            ? ", " + SynchronousCommit.turnOn(true)
            : "";
    this.lockGroup = database.translate(String.format(Locale.ROOT, LOCK_GROUP, durableCommit));
    this.insert = database.translate(INSERT);
    this.advanceGroup = database.translate(ADVANCE_GROUP);
    this.wakeRelay = wakeRelay;
  }

  @Override
  public long send(Connection transaction, OutboxMessage message) throws SQLException {
    requireSendable(message);
    if (transaction.getAutoCommit()) {
      throw new IllegalStateException(
          "cannot send "
              + message
              + " without a transaction; send it in the transaction that changes your data");
    }

    long sequence = lockGroup(transaction, message) + 1;
    String id = message.id();
    while (EventIds.isDerived(id)) {
      // The id is taken if an earlier attempt has sent in a transaction of its own, or if the inbox
      // has forgotten the incoming message.
      Optional<StoredEvent> earlier = find(transaction, message, id);
      if (earlier.isEmpty()) {
        break;
      }
      if (earlier.get().hasSameBody()) {
        return earlier.get().sequence();
      }
      id = EventIds.next(message.topic(), message.messageGroup(), message.type());
    }
    insert(transaction, message, id, sequence);
    // Increment the group's sequence counter only after the insert has succeeded. If the caller
    // ignores a failed insert and commits, the sequence numbers then have no gap.
    updateGroup(transaction, advanceGroup, message);
    return sequence;
  }

  @Override
  public void wakeRelay(String topic) {
    wakeRelay.accept(topic);
  }

  /**
   * Applies the checks that the relay makes before it sends a row to RocketMQ, because a committed
   * row that fails them blocks its group.
   */
  private static void requireSendable(OutboxMessage message) {
    if (!Names.isTopic(message.topic())) {
      throw new IllegalArgumentException(
          "cannot send " + message + ": a topic has 1 to 127 letters, digits, - and _");
    }
    try {
      RowMessage.of(OutboxRow.firstOfGroup(message), MessageLimits.MAX_BODY_BYTES);
    } catch (RowMessage.UnsendableException refusal) {
      throw new IllegalArgumentException(
          "cannot send " + message + ": " + refusal.getMessage(), refusal);
    }
  }

  private static void updateGroup(Connection transaction, String sql, OutboxMessage message)
      throws SQLException {
    try (PreparedStatement statement = transaction.prepareStatement(sql)) {
      bindGroup(statement, message);
      statement.executeUpdate();
    }
  }

  private long lockGroup(Connection transaction, OutboxMessage message) throws SQLException {
    updateGroup(transaction, beginGroup, message);
    try (PreparedStatement statement = transaction.prepareStatement(lockGroup)) {
      bindGroup(statement, message);
      try (ResultSet row = statement.executeQuery()) {
        // The relay may have deleted an idle group between the two statements.
        return row.next() ? row.getLong("last_sequence") : lockGroup(transaction, message);
      }
    }
  }

  private record StoredEvent(long sequence, boolean hasSameBody) {}

  private Optional<StoredEvent> find(Connection transaction, OutboxMessage message, String id)
      throws SQLException {
    try (PreparedStatement statement = transaction.prepareStatement(find)) {
      if (findsByDigest) {
        statement.setBytes(1, eventKey(message.topic(), message.source(), id));
      } else {
        statement.setString(1, message.topic());
        statement.setString(2, message.source());
        statement.setString(3, id);
      }
      try (ResultSet row = statement.executeQuery()) {
        return row.next()
            ? Optional.of(
                new StoredEvent(
                    row.getLong("sequence"), Arrays.equals(row.getBytes("body"), message.body())))
            : Optional.empty();
      }
    }
  }

  /** Computes the generated column {@code outbox.event_key}. */
  private static byte[] eventKey(String... columns) {
    StringBuilder text = new StringBuilder();
    for (String column : columns) {
      text.append(column.codePointCount(0, column.length())).append(':').append(column);
    }
    return HexFormat.of().parseHex(Fingerprint.of(null, text.toString().getBytes(UTF_8)).hex());
  }

  private void insert(Connection transaction, OutboxMessage message, String id, long sequence)
      throws SQLException {
    try (PreparedStatement statement = transaction.prepareStatement(insert)) {
      bindGroup(statement, message);
      statement.setLong(3, sequence);
      statement.setString(4, message.source());
      statement.setString(5, id);
      statement.setString(6, message.type());
      statement.setString(7, message.subject().orElse(null));
      statement.setString(8, message.contentType());
      statement.setString(9, message.tag());
      statement.setBoolean(10, message.lastInSequence());
      statement.setString(
          11, message.traceParent().or(JdbcOutbox::currentTraceParent).orElse(null));
      statement.setBytes(12, message.body());
      statement.executeUpdate();
    }
  }

  private static Optional<String> currentTraceParent() {
    return Optional.ofNullable(
        TraceContext.properties(Context.current()).get(MessageAttributes.TRACE_PARENT));
  }

  private static void bindGroup(PreparedStatement statement, OutboxMessage message)
      throws SQLException {
    statement.setString(1, message.topic());
    statement.setString(2, message.messageGroup());
  }
}
