package dev.lanekeeper.api;

import dev.lanekeeper.api.internal.CanonicalJson;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Proves what a producer sent: the identity of a message, its content and, after the broker has
 * confirmed it, where it is stored. Immutable.
 *
 * <p>A receipts file has one receipt per line. {@code producer-tool.jar} writes it, and {@code
 * worker.jar verify} compares it with the database.
 *
 * @param sequence the position in the message group, from 1; 0 if the message has none
 * @param fingerprint the {@link Fingerprint} of the body
 * @param stored where the broker stored the message; empty if the receipt was written without
 *     sending the message
 */
public record Receipt(
    DedupKey dedupKey,
    String messageGroup,
    long sequence,
    String fingerprint,
    Optional<Stored> stored) {

  /** Where the broker stored a message. Immutable. */
  public record Stored(String messageId, int queue, long offset) {}

  /** Returns the receipt as one line of JSON in UTF-8, without a line break. */
  public byte[] json() {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("source", dedupKey.source());
    json.put("id", dedupKey.id());
    json.put("group", messageGroup);
    json.put("sequence", sequence);
    json.put("fingerprint", fingerprint);
    stored.ifPresent(place -> {
      json.put("message_id", place.messageId());
      json.put("queue", place.queue());
      json.put("offset", place.offset());
    });
    return CanonicalJson.write(json);
  }

  /**
   * Reads a line that {@link #json} wrote.
   *
   * @throws IllegalArgumentException if the line is not a receipt; the message says why
   */
  public static Receipt read(byte[] line) {
    JsonNode json = parse(line);
    return new Receipt(
        new DedupKey(text(json, "source"), text(json, "id")),
        text(json, "group"),
        number(json, "sequence"),
        text(json, "fingerprint"),
        json.has("message_id") ? Optional.of(stored(json)) : Optional.empty());
  }

  private static Stored stored(JsonNode json) {
    return new Stored(
        text(json, "message_id"), (int) number(json, "queue"), number(json, "offset"));
  }

  private static JsonNode parse(byte[] line) {
    try {
      return CanonicalJson.read(line);
    } catch (JacksonException malformed) {
      throw new IllegalArgumentException("no JSON object", malformed);
    }
  }

  private static String text(JsonNode json, String name) {
    JsonNode value = json.path(name);
    if (!value.isString()) {
      throw new IllegalArgumentException("no text in \"" + name + "\"");
    }
    return value.stringValue();
  }

  private static long number(JsonNode json, String name) {
    JsonNode value = json.path(name);
    if (!value.isIntegralNumber() || !value.canConvertToLong()) {
      throw new IllegalArgumentException("no whole number in \"" + name + "\"");
    }
    return value.longValue();
  }
}
