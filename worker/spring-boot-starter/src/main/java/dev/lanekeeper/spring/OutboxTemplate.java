package dev.lanekeeper.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.lanekeeper.api.Outbox;
import dev.lanekeeper.api.OutboxMessage;
import java.io.IOException;
import java.sql.Connection;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.springframework.dao.DataAccessException;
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
   * RocketMQ.
   *
   * @return the sequence number of the message in its group, from 1
   * @throws IllegalTransactionStateException if there is no transaction on the data source
   * @throws IllegalArgumentException if RocketMQ would refuse the message
   * @throws DataAccessException if a statement fails
   */
  public long send(OutboxMessage message) {
    // Also require active synchronization, because Spring still reports a finished transaction as
    // active in its after-commit actions.
    if (!TransactionSynchronizationManager.isActualTransactionActive()
        || !TransactionSynchronizationManager.isSynchronizationActive()
        || !TransactionSynchronizationManager.hasResource(dataSource)) {
      throw new IllegalTransactionStateException(
          "cannot send "
              + message
              + " without a transaction; call send from a @Transactional method");
    }
    Outbox target = outbox.get();
    long sequence =
        requireNonNull(jdbc.execute((Connection connection) -> target.send(connection, message)));
    TransactionSynchronizationManager.registerSynchronization(
        new RelayWakeUp(target, message.topic()));
    return sequence;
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
