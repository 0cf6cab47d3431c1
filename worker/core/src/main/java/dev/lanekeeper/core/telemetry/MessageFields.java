package dev.lanekeeper.core.telemetry;

import dev.lanekeeper.core.message.DecodedMessage;
import dev.lanekeeper.core.message.RawMessage;
import io.opentelemetry.api.trace.Span;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.spi.LoggingEventBuilder;

/** Adds a message's identifiers to a log line, as fields with stable names. Stateless. */
final class MessageFields {
  /** Matches a W3C {@code traceparent} header: version, trace id, parent id and flags. */
  private static final Pattern TRACEPARENT =
      Pattern.compile("[0-9a-f]{2}-([0-9a-f]{32})-[0-9a-f]{16}-[0-9a-f]{2}.*");

  private MessageFields() {}

  /** Adds the fields for which the message has a value. */
  static LoggingEventBuilder add(LoggingEventBuilder line, RawMessage raw) {
    return addWithId(line, raw, raw.properties().get("CE_id"));
  }

  /** Adds the fields. An event that is no CloudEvent gets the id that the dedup rule has read. */
  static LoggingEventBuilder add(LoggingEventBuilder line, DecodedMessage message) {
    return message.problem().isPresent() || message.raw().properties().containsKey("CE_id")
        ? add(line, message.raw())
        : addWithId(line, message.raw(), message.message().dedupKey().id());
  }

  private static LoggingEventBuilder addWithId(
      LoggingEventBuilder line, RawMessage raw, @Nullable String eventId) {
    LoggingEventBuilder builder =
        line.addKeyValue("topic", raw.topic())
            .addKeyValue("message_group", raw.messageGroup())
            .addKeyValue("message_id", raw.messageId())
            .addKeyValue("delivery_attempt", raw.deliveryAttempt());
    Map<String, String> properties = raw.properties();
    builder = add(builder, "source", properties.get("CE_source"));
    builder = add(builder, "event_id", eventId);
    builder = add(builder, "sequence", properties.get("sequence"));
    // If a span is active, LogEvent adds the trace ID, so it must not be added here too.
    boolean hasSpan = Span.current().getSpanContext().isValid();
    return hasSpan ? builder : add(builder, LogEvent.TRACE_ID, traceId(properties).orElse(null));
  }

  private static LoggingEventBuilder add(
      LoggingEventBuilder line, String name, @Nullable String value) {
    return value == null ? line : line.addKeyValue(name, value);
  }

  private static Optional<String> traceId(Map<String, String> properties) {
    Matcher matcher = TRACEPARENT.matcher(properties.getOrDefault("traceparent", ""));
    return matcher.matches() ? Optional.of(matcher.group(1)) : Optional.empty();
  }
}
