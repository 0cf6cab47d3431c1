package com.example.points;

import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.api.RejectedMessageException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jdbi.v3.core.Handle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts the points of customers: a purchase adds some, a refund removes them. Several threads call
 * this class, but never two for the same customer, because the customer is the message group. It
 * can therefore read a balance and write it without a lock.
 */
public final class PointsHandler implements MessageHandler, AutoCloseable {
  static final String COMPLETED = "shop.purchase.completed.v1";
  static final String REFUNDED = "shop.purchase.refunded.v1";

  private static final Logger log = LoggerFactory.getLogger(PointsHandler.class);

  private static final String READ =
      """
      select points
        from points_account
       where consumer_group = :consumer_group and customer = :customer
      """;

  private static final String OPEN =
      """
      insert into points_account (consumer_group, customer, points)
      values (:consumer_group, :customer, :points)
      """;

  private static final String CHANGE =
      """
      update points_account
         set points = :points
       where consumer_group = :consumer_group and customer = :customer
      """;

  private final AtomicLong handled = new AtomicLong();

  /**
   * Returns the purchase's customer, so that the worker can reject a purchase that was sent in
   * another customer's group.
   */
  @Override
  public Optional<String> messageGroupOf(Message message) {
    return Optional.of(Purchase.read(message.body()).customer());
  }

  /**
   * Updates the balance. The change commits together with the worker's record of the message, or
   * not at all.
   */
  @Override
  public Optional<String> handle(Message message, Handle handle) {
    Purchase purchase = Purchase.read(message.body());
    Optional<Long> before =
        handle
            .createQuery(READ)
            .bind("consumer_group", message.consumerGroup())
            .bind("customer", purchase.customer())
            .mapTo(Long.class)
            .findOne();
    long change =
        switch (message.type()) {
          case COMPLETED -> purchase.points();
          case REFUNDED -> -purchase.points();
          default -> throw new RejectedMessageException("unknown type " + message.type());
        };
    long points = before.orElse(0L) + change;
    if (points < 0) {
      // A decline is a result. An exception would park the customer's later events.
      return Optional.of("declined: too few points");
    }
    handle
        .createUpdate(before.isPresent() ? CHANGE : OPEN)
        .bind("consumer_group", message.consumerGroup())
        .bind("customer", purchase.customer())
        .bind("points", points)
        .execute();
    handled.incrementAndGet();
    // The worker stores this result, and passes it to repeated() if the message comes again.
    return Optional.of(Long.toString(points));
  }

  /** Called when the worker stops, after its last message. */
  @Override
  public void close() {
    log.info("points: {} purchases handled", handled.get());
  }
}
