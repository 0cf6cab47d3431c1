package dev.lanekeeper.producer.check;

import java.util.Map;
import java.util.OptionalLong;

/**
 * The records of invalid orders that are not sent. All records from a sequence on are skipped,
 * regardless of their position, so the sent part has no gap. Immutable.
 *
 * @param from the first skipped sequence by order id
 */
public record SkippedOrders(Map<String, Long> from) {
  static final SkippedOrders NOTHING = new SkippedOrders(Map.of());

  public SkippedOrders {
    from = Map.copyOf(from);
  }

  boolean has(String orderId) {
    return from.containsKey(orderId);
  }

  boolean has(String orderId, long sequence) {
    Long first = from.get(orderId);
    return first != null && sequence >= first;
  }

  /** Returns an order's first skipped sequence, or empty if the order is sent completely. */
  public OptionalLong of(String orderId) {
    Long first = from.get(orderId);
    return first == null ? OptionalLong.empty() : OptionalLong.of(first);
  }
}
