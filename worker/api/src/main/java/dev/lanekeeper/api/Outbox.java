package dev.lanekeeper.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.sql.Connection;
import java.sql.SQLException;
import org.jdbi.v3.core.Handle;

/**
 * Sends messages if and only if the caller's transaction commits. A message is written to the
 * outbox table with the next sequence number of its group, and a relay passes it to RocketMQ.
 *
 * <p>Sending locks the message group until the transaction ends. Transactions that send to several
 * groups must all send to them in the same order, or they can deadlock.
 *
 * <p>Thread-safe. Later versions may add methods, so applications should not implement it.
 */
public interface Outbox {
  /**
   * Writes a message in the transaction of a JDBC connection. JDBC does not report commits, so call
   * {@link #wakeRelay} after you commit. Otherwise the message waits for the relay's next poll.
   *
   * @return the sequence number of the message in its group, from 1
   * @throws IllegalArgumentException if RocketMQ would refuse the message; nothing was written
   * @throws IllegalStateException if the connection is in auto-commit mode
   * @throws SQLException if a statement fails; roll the transaction back
   */
  long send(Connection transaction, OutboxMessage message) throws SQLException;

  /**
   * Writes a message in a Jdbi transaction, such as that of a {@link MessageHandler}. The commit
   * wakes the relay.
   *
   * @see #send(Connection, OutboxMessage)
   */
  default long send(Handle transaction, OutboxMessage message) throws SQLException {
    long sequence = send(transaction.getConnection(), message);
    transaction.afterCommit(() -> wakeRelay(message.topic()));
    return sequence;
  }

  /** Writes a message with a JSON body; see {@link #send(Connection, OutboxMessage)}. */
  default long send(
      Connection transaction, String topic, String messageGroup, String type, String json)
      throws SQLException {
    return send(
        transaction,
        OutboxMessage.builder(topic, messageGroup, type, json.getBytes(UTF_8)).build());
  }

  /** Writes a message with a JSON body; see {@link #send(Handle, OutboxMessage)}. */
  default long send(Handle transaction, String topic, String messageGroup, String type, String json)
      throws SQLException {
    return send(
        transaction,
        OutboxMessage.builder(topic, messageGroup, type, json.getBytes(UTF_8)).build());
  }

  /**
   * Makes the topic's relay read the outbox now, if that relay is active in this process. Does not
   * wait.
   */
  void wakeRelay(String topic);
}
