package dev.lanekeeper.worker.verify;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.api.MessageAttributes;
import dev.lanekeeper.api.Receipt;
import dev.lanekeeper.api.ledger.OrderSource;
import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.send.ExportKey;
import dev.lanekeeper.core.message.DecodedMessage;
import dev.lanekeeper.core.message.Decoder;
import dev.lanekeeper.core.message.KeyAlias;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.store.consumer.ConsumerRules;
import dev.lanekeeper.core.store.consumer.Rule;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Derives the dedup keys under which a consumer group may have recorded the message of a receipt.
 * It rebuilds what the receipt shows of the message, and decodes that as a worker does. Immutable.
 */
final class ReceiptKeys {
  private final String topic;
  private final String rule;
  private final Decoder decoder;

  ReceiptKeys(String consumerGroup, String topic, ConsumerRules rules) {
    this.topic = topic;
    this.rule = rules.get(Rule.DEDUP_KEY);
    // The other rules may read the body, which a receipt lacks.
    this.decoder =
        new Decoder(consumerGroup, ConsumerRules.DEFAULT.with(Rule.DEDUP_KEY, rule).keys());
  }

  /**
   * Returns the keys, the most likely first. They include the receipt's own, because the message
   * may have been applied before the rule was set.
   */
  List<DedupKey> of(Receipt receipt) {
    List<DedupKey> keys = new ArrayList<>();
    DecodedMessage decoded = decode(receipt);
    if (decoded.problem().isEmpty()) {
      keys.add(decoded.message().dedupKey());
      decoded
          .alias()
          .filter(alias -> alias.kind() != KeyAlias.Kind.AMBIGUOUS)
          .ifPresent(alias -> keys.add(alias.dedupKey()));
    }
    keys.add(receipt.dedupKey());
    return keys.stream().distinct().toList();
  }

  /**
   * Checks that a message is really missing if none of its keys is recorded.
   *
   * @throws ProgramException if the rule reads a field that the receipt lacks
   */
  void requireComplete(Receipt receipt) {
    if (!rule.equals(Rule.DEDUP_KEY.defaultValue()) && decode(receipt).problem().isPresent()) {
      throw new ProgramException(
          ErrorCategory.CONFIGURATION,
          "these messages cannot be verified, because the workers record them by --dedup-key "
              + rule
              + ", which the receipts do not contain");
    }
  }

  private DecodedMessage decode(Receipt receipt) {
    String group = receipt.messageGroup();
    DedupKey sent = receipt.dedupKey();
    Map<String, String> properties = new HashMap<>();
    properties.put(MessageAttributes.ID, sent.id());
    properties.put(MessageAttributes.SOURCE, sent.source());
    properties.put(MessageAttributes.SUBJECT, group);
    properties.put(MessageAttributes.PARTITION_KEY, group);
    if (receipt.sequence() > 0) {
      properties.put(MessageAttributes.SEQUENCE, Long.toString(receipt.sequence()));
    }
    String key =
        sent.source().equals(OrderSource.of(group))
            ? ExportKey.ofLedger(group, receipt.sequence())
            : ExportKey.of(sent.id());
    String messageId = receipt.stored().map(Receipt.Stored::messageId).orElse("");
    return decoder.decode(
        new RawMessage(
            topic, group, null, key, properties, new byte[0], messageId, 1, Instant.EPOCH));
  }
}
