package dev.lanekeeper.producer.split;

import dev.lanekeeper.producer.read.InputFormat;
import java.util.Locale;
import java.util.Optional;

/**
 * A ledger message: a batch of records that can belong to many orders. Immutable; callers must not
 * modify the body array.
 *
 * @param messageGroup the name of the ledger, so that its messages are received in order
 * @param contentType the declared media type, if any
 * @param damaged whether the body does not match its checksum
 */
public record LedgerBatch(
    String messageId,
    String messageGroup,
    Optional<String> contentType,
    boolean damaged,
    byte[] body) {

  static final String SUPPORTED_TYPES = "application/json, application/x-ndjson or text/csv";

  /** Returns the format for the content type: JSON by default, or empty for an unknown type. */
  Optional<InputFormat> format() {
    String type =
        contentType
            .map(text -> text.split(";", 2)[0].strip().toLowerCase(Locale.ROOT))
            .orElse("application/json");
    return switch (type) {
      case "text/csv" -> Optional.of(InputFormat.CSV);
      case "application/jsonl", "application/x-ndjson", "application/x-jsonlines" ->
          Optional.of(InputFormat.JSONL);
      default ->
          type.endsWith("/json") || type.endsWith("+json")
              ? Optional.of(InputFormat.JSON)
              : Optional.empty();
    };
  }

  /** Returns the message's name for error messages and log lines. */
  @Override
  public String toString() {
    return "ledger message " + messageId;
  }
}
