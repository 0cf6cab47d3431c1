package dev.lanekeeper.benchmark.environment;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lanekeeper.api.MessageAttributes;
import dev.lanekeeper.api.ledger.LedgerOperation;
import dev.lanekeeper.api.ledger.OrderSource;
import java.util.Locale;
import java.util.Map;

/**
 * An event of the sample ledger, as the producer tool would send it. An order's first operation
 * creates the order, and each later one adds an amount. Immutable.
 *
 * @param order the order ID, which is also the message group
 * @param sequence the position within the order, starting at 1
 */
public record Operation(String order, long sequence) implements Event {
  @Override
  public String messageGroup() {
    return order;
  }

  @Override
  public String tag() {
    return kind().tag();
  }

  public LedgerOperation kind() {
    return sequence == 1 ? LedgerOperation.CREATE : LedgerOperation.ADD;
  }

  @Override
  public Map<String, String> properties() {
    return Map.of(
        MessageAttributes.SPEC_VERSION,
        "1.0",
        MessageAttributes.ID,
        Long.toString(sequence),
        MessageAttributes.SOURCE,
        OrderSource.of(order),
        MessageAttributes.TYPE,
        kind().type(),
        MessageAttributes.SUBJECT,
        order,
        MessageAttributes.CONTENT_TYPE,
        MessageAttributes.JSON,
        MessageAttributes.PARTITION_KEY,
        order,
        MessageAttributes.SEQUENCE,
        Long.toString(sequence));
  }

  @Override
  public byte[] body() {
    return String.format(
            Locale.ROOT,
            """
            {"amount":%d.25,"currency":"EUR","op":"%s","order_id":"%s","seq":%d,"txn_id":"t%d"}""",
            sequence % 100,
            kind().tag(),
            order,
            sequence,
            sequence)
        .getBytes(UTF_8);
  }
}
