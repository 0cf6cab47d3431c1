package dev.lanekeeper.worker.handler.ledger;

import dev.lanekeeper.common.jdbc.Rows;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jdbi.v3.core.Jdbi;

/** An order with its balance, as the {@code orders} command prints it. Immutable. */
public record OrderReport(
    String orderId, String status, BigDecimal balance, String currency, int operations) {

  private static final String READ =
      """
      select order_id, status, balance, currency, operations
        from ledger_order
       where consumer_group = :consumer_group
      """;

  public OrderReport {
    balance = balance.stripTrailingZeros();
  }

  /**
   * Returns all orders of a consumer group, sorted by id. Sorting in Java makes the result
   * independent of the database's collation.
   */
  public static List<OrderReport> read(Jdbi jdbi, String consumerGroup) {
    return Rows.list(jdbi, consumerGroup, OrderReport.class, READ, Map.of()).stream()
        .sorted(Comparator.comparing(OrderReport::orderId))
        .toList();
  }
}
