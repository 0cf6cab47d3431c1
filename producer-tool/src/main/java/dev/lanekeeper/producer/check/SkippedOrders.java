package dev.lanekeeper.producer.check;

import java.util.Map;
import java.util.OptionalLong;

/**
 * The records that are not sent because their order contains an invalid record. All records of such
 * an order are skipped from a certain sequence number onward, regardless of their position in the
 * files, so the sent part has no gap. Immutable.
 *
 * @param firstSkipped the first skipped sequence by order id
 */
public record SkippedOrders(Map<String, Long> firstSkipped) {
  static final SkippedOrders NONE = new SkippedOrders(Map.of());

  public SkippedOrders {
    firstSkipped = Map.copyOf(firstSkipped);
  }

  boolean contains(String orderId) {
    return firstSkipped.containsKey(orderId);
  }

  boolean contains(String orderId, long sequence) {
    Long first = firstSkipped.get(orderId);
    return first != null && sequence >= first;
  }

  /** Returns an order's first skipped sequence, or empty if the order is sent completely. */
  public OptionalLong of(String orderId) {
    Long first = firstSkipped.get(orderId);
    return first == null ? OptionalLong.empty() : OptionalLong.of(first);
  }
}
