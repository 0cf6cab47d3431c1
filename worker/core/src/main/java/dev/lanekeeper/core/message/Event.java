package dev.lanekeeper.core.message;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.api.MessageAttributes;
import dev.lanekeeper.api.internal.CanonicalJson;
import dev.lanekeeper.core.config.CoreSettings;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * The attributes and payload of a message. A CloudEvent in structured mode is converted to binary
 * mode, so the rest of the worker and the handlers see only one form. Immutable.
 *
 * @param attributes the user properties, including the attributes of a structured event
 */
record Event(
    RawMessage raw, MessageFormat format, Map<String, String> attributes, MessageBody payload) {
  private static final String STRUCTURED_TYPE = "application/cloudevents+json";
  private static final List<String> CONTENT_TYPE_PROPERTIES =
      List.of(MessageAttributes.CONTENT_TYPE, "contentType", "content-type", "Content-Type");

  /** Returns whether a message is a structured CloudEvent, by its content type or its body. */
  static boolean isStructured(RawMessage raw) {
    if (raw.properties().containsKey(MessageAttributes.ID)) {
      return false;
    }
    for (String property : CONTENT_TYPE_PROPERTIES) {
      if (raw.properties()
          .getOrDefault(property, "")
          .toLowerCase(Locale.ROOT)
          .startsWith(STRUCTURED_TYPE)) {
        return true;
      }
    }
    return raw.content().json().has("specversion");
  }

  /**
   * Reads a message in the given format.
   *
   * @throws UndecodableMessageException if the envelope of a structured event is invalid
   */
  static Event of(RawMessage raw, MessageFormat format) {
    return format == MessageFormat.STRUCTURED
        ? structured(raw)
        : new Event(raw, format, raw.properties(), raw.content());
  }

  private static Event structured(RawMessage raw) {
    JsonNode envelope = raw.content().json();
    if (!envelope.isObject()) {
      throw new UndecodableMessageException(
          "the body of a structured CloudEvent must be a JSON object");
    }
    Map<String, String> attributes = new HashMap<>(raw.properties());
    for (Map.Entry<String, JsonNode> member : envelope.properties()) {
      String value = MessageField.text(member.getValue());
      if (value != null
          && !Set.of("data", "data_base64", "datacontenttype").contains(member.getKey())) {
        attributes.put(MessageAttributes.PREFIX + member.getKey(), value);
      }
    }
    String contentType = MessageField.text(envelope.path("datacontenttype"));
    if (contentType == null) {
      contentType =
          envelope.hasNonNull("data_base64") ? "application/octet-stream" : MessageAttributes.JSON;
    }
    attributes.put(MessageAttributes.CONTENT_TYPE, contentType);
    return new Event(raw, MessageFormat.STRUCTURED, attributes, data(envelope, contentType));
  }

  private static MessageBody data(JsonNode envelope, String contentType) {
    if (envelope.hasNonNull("data_base64")) {
      if (envelope.hasNonNull("data")) {
        throw new UndecodableMessageException(
            "the CloudEvent has both data and data_base64: send one of them");
      }
      try {
        return new MessageBody(
            Base64.getDecoder().decode(envelope.path("data_base64").stringValue()));
      } catch (IllegalArgumentException | JacksonException invalid) {
        throw new UndecodableMessageException("data_base64 is not valid Base64", invalid);
      }
    }
    JsonNode data = envelope.path("data");
    if (data.isMissingNode()) {
      return new MessageBody(new byte[0]);
    }
    return data.isString() && !CanonicalJson.isJsonType(contentType)
        ? new MessageBody(data.stringValue().getBytes(UTF_8))
        : MessageBody.of(data);
  }

  Optional<String> attribute(String name) {
    return Optional.ofNullable(attributes.get(name));
  }

  Extensions extensions() {
    return new Extensions(attributes);
  }

  String fingerprint() {
    return payload.fingerprint(attributes.get(MessageAttributes.CONTENT_TYPE));
  }

  /** Returns the CloudEvents type, or else the tag, or else an empty text. */
  String type() {
    return attributes.getOrDefault(
        MessageAttributes.TYPE, Objects.requireNonNullElse(raw.tag(), ""));
  }

  /**
   * Returns the CloudEvents source and id.
   *
   * @throws UndecodableMessageException if the message is not a valid CloudEvent
   */
  DedupKey identity() {
    DedupKey identity =
        new DedupKey(required(MessageAttributes.SOURCE), required(MessageAttributes.ID));
    Optional<String> version = attribute(MessageAttributes.SPEC_VERSION);
    if (!version.orElse("").equals("1.0")) {
      throw new UndecodableMessageException(
          label(MessageAttributes.SPEC_VERSION)
              + " is "
              + version.map(ErrorText::quoted).orElse("missing")
              + ", not \"1.0\"");
    }
    required(MessageAttributes.TYPE);
    return identity;
  }

  /**
   * Returns the CloudEvents time.
   *
   * @throws UndecodableMessageException if it is malformed
   */
  Optional<OffsetDateTime> time() {
    Optional<String> text = attribute(MessageAttributes.TIME);
    try {
      return text.map(OffsetDateTime::parse);
    } catch (DateTimeException malformed) {
      throw new UndecodableMessageException(
          label(MessageAttributes.TIME)
              + " is "
              + ErrorText.quoted(text.orElseThrow())
              + ": RFC 3339 with an offset is expected",
          malformed);
    }
  }

  private String required(String name) {
    String value = attributes.get(name);
    if (value != null && !value.isBlank()) {
      return value;
    }
    throw new UndecodableMessageException(
        "no "
            + label(name)
            + (attributes.containsKey(MessageAttributes.SPEC_VERSION)
                ? ": every CloudEvent needs one"
                : ", so it is not a CloudEvent, which "
                    + CoreSettings.DEDUP_KEY
                    + " cloudevents needs. "
                    + ProducerHints.describe(raw, CoreSettings.DEDUP_KEY, KeyRules.CLOUD_EVENTS)));
  }

  /**
   * Returns the name of an attribute for error messages: with its prefix in binary mode, and
   * without it in structured mode.
   */
  private String label(String name) {
    return format == MessageFormat.STRUCTURED
        ? name.substring(MessageAttributes.PREFIX.length())
        : name;
  }
}
