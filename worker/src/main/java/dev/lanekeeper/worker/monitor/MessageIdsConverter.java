package dev.lanekeeper.worker.monitor;

import ch.qos.logback.classic.pattern.ClassicConverter;
import ch.qos.logback.classic.spi.ILoggingEvent;
import java.util.Map;
import java.util.Objects;

/**
 * Adds the group and the event's id to a plain log line. They come from {@link MessageLogContext},
 * or else from the handler, which alone knows them within a batch. Stateless.
 */
final class MessageIdsConverter extends ClassicConverter {
  @Override
  public String convert(ILoggingEvent line) {
    String group = field(line, "message_group");
    String id = field(line, "event_id");
    return group.isEmpty() && id.isEmpty() ? "" : " message_group=" + group + " event_id=" + id;
  }

  private static String field(ILoggingEvent line, String name) {
    Map<String, String> fields = line.getMDCPropertyMap();
    String ours = fields.get(MessageLogContext.OWN_PREFIX + name);
    return ours != null ? ours : Objects.toString(fields.get(name), "");
  }
}
