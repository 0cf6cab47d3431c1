package dev.lanekeeper.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.lanekeeper.api.Outbox;
import dev.lanekeeper.api.OutboxMessage;
import dev.lanekeeper.common.jdbc.ConnectionChanges;
import dev.lanekeeper.spring.internal.CompletedTransactions;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.function.SingletonSupplier;

/**
 * Sends messages through the {@link Outbox} if and only if the current Spring transaction commits.
 * Thread-safe.
 */
public class OutboxTemplate {
  private static final Logger log = LoggerFactory.getLogger(OutboxTemplate.class);

  private final AtomicBoolean hasWarned = new AtomicBoolean();
  private final Supplier<Outbox> outbox;
  private final DataSource dataSource;
  private final JdbcTemplate jdbc;
  private final PayloadConverter converter;

  /**
   * Creates a template for the transactions on a data source.
   *
   * @param outbox supplies the outbox on first use. The engine depends on the listener beans, so
   *     this lazy lookup lets them use the template without a circular dependency
   */
  public OutboxTemplate(
      Supplier<Outbox> outbox, DataSource dataSource, PayloadConverter converter) {
    this.outbox = SingletonSupplier.of(outbox);
    this.dataSource = dataSource;
    this.jdbc = new JdbcTemplate(dataSource);
    this.converter = converter;
  }

  /** Sends a payload as the next message of its group; see {@link #send(OutboxMessage)}. */
  public long send(String topic, String messageGroup, String type, Object payload) {
    return send(message(topic, messageGroup, type, payload).build());
  }

  /**
   * Writes a message in the current transaction, whose commit wakes the relay that sends it to
   * RocketMQ. In an after-commit action, commits the message in a transaction of its own.
   *
   * @return the sequence number of the message in its group, from 1
   * @throws IllegalTransactionStateException if there is no transaction on the data source
   * @throws IllegalArgumentException if RocketMQ would refuse the message
   * @throws DataAccessException if a statement fails
   */
  public long send(OutboxMessage message) {
    if (CompletedTransactions.isCompleted(dataSource)) {
      return sendSeparately(message);
    }
    if (!TransactionSynchronizationManager.isActualTransactionActive()
        || !TransactionSynchronizationManager.isSynchronizationActive()
        || !TransactionSynchronizationManager.hasResource(dataSource)) {
      throw new IllegalTransactionStateException(
          "cannot send "
              + message
              + " without a transaction on the primary DataSource; call send from a @Transactional method");
    }
    Outbox target = outbox.get();
    long sequence =
        requireNonNull(jdbc.execute((Connection connection) -> target.send(connection, message)));
    TransactionSynchronizationManager.registerSynchronization(
        new RelayWakeUp(target, message.topic()));
    return sequence;
  }

  private long sendSeparately(OutboxMessage message) {
    if (hasWarned.compareAndSet(false, true)) {
      log.warn(
          "{} is sent after its transaction has ended, which is not atomic: a crash in between loses the message. Call send inside the transaction; this is logged once",
          message);
    }
    Outbox target = outbox.get();
    long sequence;
    if (TransactionSynchronizationManager.isCurrentTransactionReadOnly()) {
      try (Connection writable = dataSource.getConnection()) {
        sequence = commit(writable, target, message);
      } catch (SQLException failure) {
        throw new UncategorizedSQLException("sending " + message, null, failure);
      }
    } else {
      // Use the connection that the thread still has. Threads that each wait for a second one
      // could exhaust the pool.
      sequence = requireNonNull(jdbc.execute((Connection bound) -> commit(bound, target, message)));
    }
    target.wakeRelay(message.topic());
    return sequence;
  }

  private static long commit(Connection connection, Outbox target, OutboxMessage message)
      throws SQLException {
    try (ConnectionChanges changes = new ConnectionChanges(connection)) {
      changes.setAutoCommit(false);
      long sequence = target.send(connection, message);
      connection.commit();
      return sequence;
    }
  }

  /**
   * Returns a builder for a message with optional parts, such as an id. A {@code byte[]} or {@code
   * String} payload is not converted.
   */
  public OutboxMessage.Builder message(
      String topic, String messageGroup, String type, Object payload) {
    return OutboxMessage.builder(topic, messageGroup, type, body(payload))
        .contentType(converter.contentType());
  }

  private byte[] body(Object payload) {
    if (requireNonNull(payload, "payload") instanceof byte[] bytes) {
      return bytes;
    }
    try {
      return payload instanceof String text ? text.getBytes(UTF_8) : converter.write(payload);
    } catch (IOException failure) {
      throw new IllegalArgumentException(
          "cannot convert a payload of " + payload.getClass(), failure);
    }
  }

  private record RelayWakeUp(Outbox outbox, String topic) implements TransactionSynchronization {
    @Override
    public void afterCommit() {
      outbox.wakeRelay(topic);
    }
  }
}
