package com.example.points;

import dev.lanekeeper.api.HandlerSettings;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.api.Outbox;
import dev.lanekeeper.api.RejectedMessageException;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.sql.SQLException;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import tools.jackson.databind.json.JsonMapper;

/**
 * Counts the points of customers: a purchase adds some, a refund removes them. Several threads call
 * this class, but never two for the same customer, because the customer is the message group. It
 * can therefore read a balance and write it without a lock.
 */
public final class PointsHandler implements MessageHandler {
  static final String COMPLETED = "shop.purchase.completed.v1";
  static final String REFUNDED = "shop.purchase.refunded.v1";
  static final String CHANGED = "shop.points.changed.v1";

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

  private final long pointsPerUnit;
  private final String eventsTopic;
  private final Outbox outbox;
  private final Counter changes;

  /** The body of the follow-up event. */
  record Balance(String customer, long points) {}

  /** Reads all settings here, so that a wrong one stops the start. */
  public PointsHandler(HandlerSettings settings, Outbox outbox, MeterRegistry meters) {
    this.pointsPerUnit = settings.has("points-per-unit") ? settings.integer("points-per-unit") : 1;
    this.eventsTopic = settings.has("events-topic") ? settings.text("events-topic") : "balances";
    this.outbox = outbox;
    this.changes = meters.counter("points.changes");
  }

  /**
   * Returns the purchase's customer, so that the worker can reject a purchase that was sent in
   * another customer's group.
   */
  @Override
  public Optional<String> messageGroupOf(Message message) {
    return Optional.of(Purchase.read(message.body()).customer());
  }

  /**
   * Updates the balance, and sends it as an event. Both commit together with the worker's record of
   * the message, or not at all.
   */
  @Override
  public Optional<String> handle(Message message, Handle handle) throws SQLException {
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
          case COMPLETED -> purchase.points(pointsPerUnit);
          case REFUNDED -> -purchase.points(pointsPerUnit);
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
    String event = JsonMapper.shared().writeValueAsString(new Balance(purchase.customer(), points));
    outbox.send(handle, eventsTopic, purchase.customer(), CHANGED, event);
    handle.afterCommit(changes::increment); // A counter does not roll back.
    // The worker stores this result, and passes it to repeated() if the message comes again.
    return Optional.of(Long.toString(points));
  }
}
