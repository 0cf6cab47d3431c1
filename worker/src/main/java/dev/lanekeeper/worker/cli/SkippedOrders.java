package dev.lanekeeper.worker.cli;

import dev.lanekeeper.api.internal.CanonicalJson;
import dev.lanekeeper.common.output.CountText;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/**
 * The orders that the producer-tool skips with {@code --on-error skip-order}, and that {@code
 * verify} therefore does not compare. Immutable.
 *
 * @param records the number of skipped records
 */
record SkippedOrders(long records, List<Order> orders) {
  static final SkippedOrders NONE = new SkippedOrders(0, List.of());

  /** The maximum number of orders in the text output. */
  private static final int MAX_PRINTED_ORDERS = 20;

  SkippedOrders {
    orders = List.copyOf(orders);
  }

  /** An order whose records are skipped, starting at a sequence number. Immutable. */
  record Order(String orderId, long from) {}

  /** Reads the skipped orders from the JSON summary of the producer-tool's dry run. */
  static SkippedOrders of(byte[] summary) {
    JsonNode json;
    try {
      json = CanonicalJson.read(summary);
    } catch (JacksonException noSummary) { // The dry run ended without a summary.
      return NONE;
    }
    List<Order> orders = new ArrayList<>();
    for (JsonNode order : json.path("incomplete_orders").values()) {
      if (order.has("left_out_from_seq")) {
        orders.add(
            new Order(
                order.path("order_id").asString(""), order.path("left_out_from_seq").asLong(0)));
      }
    }
    return new SkippedOrders(json.path("left_out").asLong(0), orders);
  }

  boolean isEmpty() {
    return records == 0;
  }

  void print(PrintWriter out) {
    if (isEmpty()) {
      return;
    }
    out.printf(
        Locale.ROOT,
        "left out, not compared: %s of %s%n",
        CountText.of(records, "record"),
        CountText.of(orders.size(), "order"));
    orders.stream()
        .limit(MAX_PRINTED_ORDERS)
        .forEach(order ->
            out.printf(Locale.ROOT, "  %s: from seq %d on%n", order.orderId(), order.from()));
    if (orders.size() > MAX_PRINTED_ORDERS) {
      out.printf(
          Locale.ROOT, "  … and %d more: --output json%n", orders.size() - MAX_PRINTED_ORDERS);
    }
  }

  void addTo(ArrayNode list) {
    orders.forEach(
        order -> list.addObject().put("order_id", order.orderId()).put("from_seq", order.from()));
  }
}
