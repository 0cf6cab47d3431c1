package dev.lanekeeper.worker.verify;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.api.Fingerprint;
import dev.lanekeeper.api.Receipt;
import dev.lanekeeper.core.message.RawMessage;
import java.util.Map;
import java.util.Optional;

/** Receipts as the producer tool writes them. */
final class Receipts {
  private Receipts() {}

  static Receipt of(RawMessage message) {
    Map<String, String> properties = message.properties();
    return new Receipt(
        new DedupKey(
            properties.getOrDefault("CE_source", ""), properties.getOrDefault("CE_id", "")),
        message.messageGroup(),
        Long.parseLong(properties.getOrDefault("sequence", "0")),
        fingerprint(message),
        Optional.of(new Receipt.Stored(message.messageId(), 0, 0)));
  }

  static String fingerprint(RawMessage message) {
    return Fingerprint.of("application/json", message.body()).hex();
  }
}
