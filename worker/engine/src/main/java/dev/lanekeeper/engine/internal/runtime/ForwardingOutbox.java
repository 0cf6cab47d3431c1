package dev.lanekeeper.engine.internal.runtime;

import dev.lanekeeper.api.Outbox;
import dev.lanekeeper.api.OutboxMessage;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.function.Supplier;

/** An outbox for handlers that are created before their engine or database. Thread-safe. */
public final class ForwardingOutbox implements Outbox {
  private volatile Optional<Supplier<Outbox>> target = Optional.empty();

  public void forwardTo(Supplier<Outbox> outbox) {
    target = Optional.of(outbox);
  }

  @Override
  public long send(Connection transaction, OutboxMessage message) throws SQLException {
    return target
        .orElseThrow(() ->
            new IllegalStateException(
                "the outbox cannot send yet; send while you handle a message, not in the constructor"))
        .get()
        .send(transaction, message);
  }

  @Override
  public void wakeRelay(String topic) {
    target.ifPresent(outbox -> outbox.get().wakeRelay(topic));
  }
}
