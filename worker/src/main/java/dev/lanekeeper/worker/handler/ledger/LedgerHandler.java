package dev.lanekeeper.worker.handler.ledger;

import dev.lanekeeper.api.ConflictingMessageException;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.api.RejectedMessageException;
import java.math.BigDecimal;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/**
 * Keeps orders with their balances: {@code create} opens an order with its first amount, {@code
 * add} adds another amount, {@code modify} replaces an earlier amount, and {@code delete} closes
 * the order and sets its balance to zero. An order's row needs no explicit lock, because each order
 * is a message group, whose messages are processed one at a time. Stateless and thread-safe.
 */
public final class LedgerHandler implements MessageHandler {
  private final LedgerTables tables = new LedgerTables();

  @Override
  public Optional<String> messageGroupOf(Message message) {
    return Optional.of(LedgerEntry.read(message.body()).orderId());
  }

  @Override
  public boolean canShareTransactions() {
    return true;
  }

  @Override
  public Optional<String> handle(Message message, Handle handle) {
    LedgerEntry entry = LedgerEntry.read(message.body());
    switch (entry.operation()) {
      case CREATE -> create(message, handle, entry);
      case ADD -> add(message, handle, entry);
      case MODIFY -> modify(message, handle, entry);
      case DELETE -> delete(message, handle, entry);
    }
    tables.record(handle, message, entry);
    return Optional.empty();
  }

  private void create(Message message, Handle handle, LedgerEntry entry) {
    if (tables.findOrder(handle, message, entry).isPresent()) {
      throw new ConflictingMessageException("order " + entry.orderId() + " exists already");
    }
    tables.createOrder(handle, message, entry);
  }

  private void add(Message message, Handle handle, LedgerEntry entry) {
    if (!tables.add(handle, message, entry)) {
      requireOpen(message, handle, entry);
      throw new ConflictingMessageException(
          "order " + entry.orderId() + " has a transaction " + entry.transactionId() + " already");
    }
  }

  private void modify(Message message, Handle handle, LedgerEntry entry) {
    Optional<BigDecimal> before = tables.findAmount(handle, message, entry);
    BigDecimal difference = entry.amount().subtract(before.orElse(BigDecimal.ZERO));
    if (before.isEmpty() || !tables.change(handle, message, entry, difference)) {
      requireOpen(message, handle, entry);
      throw new RejectedMessageException(
          "order "
              + entry.orderId()
              + " has no transaction "
              + entry.transactionId()
              + " to modify");
    }
  }

  private void delete(Message message, Handle handle, LedgerEntry entry) {
    if (!tables.delete(handle, message, entry)) {
      requireExisting(message, handle, entry);
    }
  }

  /** Rejects the message unless its order exists, is open and has the same currency. */
  private void requireOpen(Message message, Handle handle, LedgerEntry entry) {
    LedgerOrder order = requireExisting(message, handle, entry);
    if (!order.currency().equals(entry.currency())) {
      throw new RejectedMessageException(
          "order "
              + entry.orderId()
              + " is in "
              + order.currency()
              + ", the transaction in "
              + entry.currency());
    }
  }

  private LedgerOrder requireExisting(Message message, Handle handle, LedgerEntry entry) {
    LedgerOrder order =
        tables
            .findOrder(handle, message, entry)
            .orElseThrow(
                () -> new RejectedMessageException("order " + entry.orderId() + " does not exist"));
    if (order.isDeleted()) {
      throw new RejectedMessageException("order " + entry.orderId() + " was deleted");
    }
    return order;
  }
}
