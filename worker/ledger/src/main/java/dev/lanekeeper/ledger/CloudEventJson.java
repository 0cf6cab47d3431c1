package dev.lanekeeper.ledger;

import dev.lanekeeper.ledger.JsonObject.MalformedObjectException;
import dev.lanekeeper.ledger.RawValue.Kind;
import io.cloudevents.core.builder.CloudEventBuilder;
import io.cloudevents.rw.CloudEventRWException;
import io.cloudevents.types.Time;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Extracts the ledger record from a CloudEvent in the JSON event format 1.0. The CloudEvents SDK
 * validates the event. The event's own id and source are dropped, because the dedup key is derived
 * from the record. Stateless.
 */
final class CloudEventJson {
  private CloudEventJson() {}

  /** Returns whether an object has CloudEvent attributes, which no ledger record has. */
  static boolean isCloudEvent(JsonObject object) {
    return object.has("specversion")
        || object.has("data")
        || object.has("data_base64")
        || (object.has("source") && object.has("type"));
  }

  /** Returns the record in the event's {@code data} or {@code data_base64}. */
  static JsonObject data(JsonObject event) throws MalformedObjectException {
    checkAttributes(event);
    if (event.has("data") && event.has("data_base64")) {
      throw new MalformedObjectException("CloudEvent with data and data_base64; keep one");
    }
    String contentType = event.text("datacontenttype");
    if (contentType != null && !isJson(contentType)) {
      throw new MalformedObjectException(
          String.format(
              Locale.ROOT,
              "CloudEvent with datacontenttype '%s'; write the record as application/json",
              contentType));
    }
    JsonObject data = event.nested().get("data");
    if (data != null) {
      return data;
    }
    String encoded = event.text("data_base64");
    if (encoded == null) {
      throw new MalformedObjectException(
          event.has("data")
              ? "CloudEvent whose data is not an object; write the record there"
              : "CloudEvent without data; write the record there");
    }
    try {
      return JsonObjectParser.parse(decodeUtf8(Base64.getDecoder().decode(encoded)));
    } catch (IllegalArgumentException notBase64) {
      throw new MalformedObjectException("CloudEvent whose data_base64 is not base64");
    }
  }

  /** Returns the event's time, which is the default for {@code occurred_at}. */
  static Optional<RawValue> time(JsonObject event) {
    return Optional.ofNullable(event.text("time")).map(time -> new RawValue(time, Kind.TEXT));
  }

  /** Decodes UTF-8 strictly, because a replacement character would change the data. */
  private static String decodeUtf8(byte[] data) throws MalformedObjectException {
    ByteBuffer bytes = ByteBuffer.wrap(data);
    try {
      return StandardCharsets.UTF_8.newDecoder().decode(bytes).toString();
    } catch (CharacterCodingException _) {
      throw new MalformedObjectException(
          String.format(
              Locale.ROOT,
              "CloudEvent whose data_base64 is not UTF-8: byte %d of what it encodes; encode UTF-8",
              bytes.position() + 1));
    }
  }

  private static void checkAttributes(JsonObject event) throws MalformedObjectException {
    if (!"1.0".equals(event.text("specversion"))) {
      throw new MalformedObjectException("CloudEvent without specversion 1.0; write it");
    }
    for (String name : new String[] {"id", "source", "type"}) {
      if (event.text(name) == null) {
        throw new MalformedObjectException(
            String.format(Locale.ROOT, "CloudEvent without %s, or an empty one; write it", name));
      }
    }
    try {
      CloudEventBuilder builder =
          CloudEventBuilder.v1()
              .withId(nullToEmpty(event.text("id")))
              .withSource(URI.create(nullToEmpty(event.text("source"))))
              .withType(nullToEmpty(event.text("type")));
      String time = event.text("time");
      if (time != null) {
        builder.withTime(Time.parseTime("time", time));
      }
      builder.build();
    } catch (CloudEventRWException | IllegalArgumentException | IllegalStateException invalid) {
      throw new MalformedObjectException("not a valid CloudEvent: " + invalid.getMessage());
    }
  }

  private static String nullToEmpty(@Nullable String value) {
    return value == null ? "" : value;
  }

  private static boolean isJson(String contentType) {
    String type = contentType.split(";", 2)[0].strip().toLowerCase(Locale.ROOT);
    return type.endsWith("/json") || type.endsWith("+json");
  }
}
