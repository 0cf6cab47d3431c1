package dev.lanekeeper.api.ledger;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/** Builds the CloudEvents source of an order's messages. Each order has its own source. */
public final class OrderSource {
  private static final String PREFIX = "/ledger/orders/";

  private OrderSource() {}

  /**
   * Returns {@code /ledger/orders/} and the percent-encoded order id.
   *
   * <p>All characters except letters, digits and {@code -._~} are encoded as UTF-8 bytes (RFC
   * 3986). Different ids therefore always have different sources.
   */
  public static String of(String orderId) {
    // URLEncoder encodes for HTML forms, which differ from RFC 3986 for space, '*' and '~'.
    return PREFIX
        + URLEncoder.encode(orderId, StandardCharsets.UTF_8)
            .replace("+", "%20")
            .replace("*", "%2A")
            .replace("%7E", "~");
  }
}
