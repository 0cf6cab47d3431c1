package dev.lanekeeper.producer.journal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lanekeeper.api.Receipt;
import dev.lanekeeper.api.internal.CanonicalJson;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A line of a receipts file: a receipt, and the fields that only {@code --continue-from} reads.
 * Immutable.
 */
record ReceiptLine(Receipt receipt, Destination destination) {
  /**
   * Parses a line of this or an earlier version.
   *
   * @throws IllegalArgumentException if the line is not a receipt
   */
  static ReceiptLine read(String line) {
    byte[] bytes = line.getBytes(UTF_8);
    Receipt receipt = Receipt.read(bytes);
    JsonNode json = CanonicalJson.read(bytes);
    return new ReceiptLine(
        receipt,
        new Destination(
            json.path("endpoints").asString(""),
            json.path("topic").asString(""),
            receipt.stored().isEmpty()));
  }

  byte[] json() {
    if (destination.isDryRun()) {
      return receipt.json();
    }
    ObjectNode json = (ObjectNode) CanonicalJson.read(receipt.json());
    json.put("endpoints", destination.endpoints());
    json.put("topic", destination.topic());
    return CanonicalJson.write(json);
  }
}
