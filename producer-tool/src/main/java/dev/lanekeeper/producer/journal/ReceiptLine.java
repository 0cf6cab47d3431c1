package dev.lanekeeper.producer.journal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lanekeeper.api.MessageAttributes;
import dev.lanekeeper.api.Receipt;
import dev.lanekeeper.api.internal.CanonicalJson;
import dev.lanekeeper.common.send.EventMessage;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A line of a receipts file: a receipt, and the fields that only {@code --continue-from} reads.
 * Immutable.
 *
 * @param time the {@code occurred_at} of a ledger record
 */
record ReceiptLine(Receipt receipt, Destination destination, Optional<Instant> time) {
  static ReceiptLine of(
      EventMessage message, Optional<Receipt.Stored> stored, Destination destination) {
    return new ReceiptLine(
        message.receipt(stored),
        destination,
        Optional.ofNullable(message.properties().get(MessageAttributes.TIME))
            .flatMap(ReceiptLine::parseTime));
  }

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
            receipt.stored().isEmpty()),
        json.path("time").stringValueOpt().flatMap(ReceiptLine::parseTime));
  }

  private static Optional<Instant> parseTime(String text) {
    try {
      return Optional.of(Instant.parse(text));
    } catch (DateTimeException _) {
      return Optional.empty(); // The receipt is valid without its time.
    }
  }

  byte[] json() {
    ObjectNode json = (ObjectNode) CanonicalJson.read(receipt.json());
    if (!destination.isDryRun()) {
      json.put("endpoints", destination.endpoints());
      json.put("topic", destination.topic());
    }
    time.ifPresent(instant -> json.put("time", instant.toString()));
    return CanonicalJson.write(json);
  }
}
