package dev.lanekeeper.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lanekeeper.api.Fingerprint;
import dev.lanekeeper.api.Outbox;
import dev.lanekeeper.api.OutboxMessage;
import dev.lanekeeper.api.internal.EventIds;
import dev.lanekeeper.common.broker.Names;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.common.jdbc.SqlFailures;
import dev.lanekeeper.common.send.MessageLimits;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Writes outbox rows on the caller's connection, whose settings it does not change. Thread-safe.
 */
public final class JdbcOutbox implements Outbox {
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
  private final Appender appender;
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
    this.appender = Appender.of(database);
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

    String id = message.id();
    while (true) {
      try {
        return appender.append(transaction, message, id);
      } catch (SQLException failure) {
        if (!EventIds.isDerived(id) || !SqlFailures.violatesConstraint(failure)) {
          throw failure;
        }
        // The id is taken if an earlier attempt has sent in a transaction of its own, or if the
        // inbox has forgotten the incoming message.
        StoredEvent earlier = find(transaction, message, id).orElseThrow(() -> failure);
        if (earlier.hasSameBody()) {
          return earlier.sequence();
        }
        id = EventIds.next(message.topic(), message.messageGroup(), message.type());
      }
    }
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
}
