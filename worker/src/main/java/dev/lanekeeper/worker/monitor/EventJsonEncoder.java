package dev.lanekeeper.worker.monitor;

import static ch.qos.logback.core.encoder.JsonEscapeUtil.jsonEscapeString;

import ch.qos.logback.classic.encoder.JsonEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.event.KeyValuePair;

/**
 * A Logback JSON encoder that writes the MDC and key-value pairs as top-level fields. Thread-safe.
 */
final class EventJsonEncoder extends JsonEncoder {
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
    event.getMDCPropertyMap().forEach((name, value) -> fields.put(name, String.valueOf(value)));
    List<KeyValuePair> pairs = event.getKeyValuePairs();
    if (pairs != null) {
      pairs.forEach(pair -> fields.put(pair.key, String.valueOf(pair.value)));
      pairs.stream()
          .filter(pair -> pair.value instanceof Number)
          .forEach(pair -> fields.put(pair.key, pair.value));
    }
    fields.forEach(
        (name, value) -> {
          line.append(",\"").append(jsonEscapeString(name)).append("\":");
          if (value instanceof Number) {
            line.append(value);
          } else {
            line.append('"').append(jsonEscapeString(value.toString())).append('"');
          }
        });
  }
}
