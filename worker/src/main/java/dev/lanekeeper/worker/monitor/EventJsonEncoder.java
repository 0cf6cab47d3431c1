package dev.lanekeeper.worker.monitor;

import static ch.qos.logback.core.encoder.JsonEscapeUtil.jsonEscapeString;

import ch.qos.logback.classic.encoder.JsonEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.event.KeyValuePair;

/**
 * A Logback JSON encoder that writes the MDC and key-value pairs as top-level fields. A handler's
 * field gets the prefix {@code app_} if it would hide one of the worker's. Thread-safe.
 */
final class EventJsonEncoder extends JsonEncoder {
  private static final Set<String> STANDARD_FIELDS =
      Set.of("timestamp", "level", "threadName", "loggerName", "formattedMessage", "throwable");
  private static final String HANDLER_PREFIX = "app_";

  private final Map<String, String> commonFields;

  /**
   * Creates an encoder that adds the given fields to every line. Fields of a log event override
   * those with the same name.
   */
  EventJsonEncoder(Map<String, String> commonFields) {
    this.commonFields = Map.copyOf(commonFields);
    setWithContext(false);
    setWithSequenceNumber(false);
    setWithNanoseconds(false);
    setWithMarkers(false);
    setWithMDC(false);
    setWithKVPList(false);
    setWithArguments(false);
    setWithMessage(false);
    setWithFormattedMessage(true);
  }

  @Override
  protected void appendCustomFields(StringBuilder line, ILoggingEvent event) {
    Map<String, Object> fields = new LinkedHashMap<>(commonFields);
    addMdc(event.getMDCPropertyMap(), fields);
    List<KeyValuePair> pairs = event.getKeyValuePairs();
    if (pairs != null) {
      pairs.forEach(pair -> fields.put(pair.key, String.valueOf(pair.value)));
      pairs.stream()
          .filter(pair -> pair.value instanceof Number)
          .forEach(pair -> fields.put(pair.key, pair.value));
    }
    fields.forEach((name, value) -> {
      String key = STANDARD_FIELDS.contains(name) ? HANDLER_PREFIX + name : name;
      line.append(",\"").append(jsonEscapeString(key)).append("\":");
      if (value instanceof Number) {
        line.append(value);
      } else {
        line.append('"').append(jsonEscapeString(value.toString())).append('"');
      }
    });
  }

  private static void addMdc(Map<String, String> mdc, Map<String, Object> fields) {
    Map<String, String> others = new LinkedHashMap<>();
    mdc.forEach((name, value) -> {
      if (name.startsWith(MessageLogContext.OWN_PREFIX)) {
        fields.put(name.substring(MessageLogContext.OWN_PREFIX.length()), String.valueOf(value));
      } else {
        others.put(name, String.valueOf(value));
      }
    });
    others.forEach((name, value) ->
        fields.put(
            value.equals(fields.getOrDefault(name, value)) ? name : HANDLER_PREFIX + name, value));
  }
}
