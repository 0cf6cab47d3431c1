package dev.lanekeeper.common.send;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lanekeeper.api.ledger.OrderSource;
import java.net.URLEncoder;
import java.util.regex.Pattern;

/**
 * The RocketMQ key under which the producer tool sends a record of an export: its URL-encoded id.
 * Inboxes contain these keys, so the encoding must not change. Stateless.
 */
public final class ExportKey {
  private static final Pattern ENCODED = Pattern.compile("(?:[\\w.*+-]|%[0-9A-F]{2})*+");

  private ExportKey() {}

  public static String of(String id) {
    return URLEncoder.encode(id, UTF_8);
  }

  /** Returns the key of a ledger record: its encoded order id and its sequence number. */
  public static String ofLedger(String orderId, long sequence) {
    String source = OrderSource.of(orderId);
    return source.substring(source.lastIndexOf('/') + 1) + ":" + sequence;
  }

  /**
   * Returns whether an id could also be the key of another id, as {@code a+b} is of {@code a b}.
   */
  public static boolean looksEncoded(String id) {
    return (id.contains("+") || id.contains("%")) && ENCODED.matcher(id).matches();
  }

  /**
   * Returns whether a worker cannot always match an id with an application's key. RocketMQ splits
   * keys at spaces, and the parts have no fixed order.
   */
  public static boolean isAmbiguous(String id) {
    return id.contains(" ") || looksEncoded(id);
  }
}
