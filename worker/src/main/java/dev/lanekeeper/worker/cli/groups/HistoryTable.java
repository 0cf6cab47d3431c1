package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.core.message.ErrorText;
import dev.lanekeeper.core.message.IdText;
import dev.lanekeeper.program.output.Table;
import dev.lanekeeper.worker.store.Timeline;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Formats the history of a group: a summary for text output, all fields for JSON. */
final class HistoryTable {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSS", Locale.ROOT).withZone(ZoneOffset.UTC);

  private HistoryTable() {}

  static ObjectNode json(Timeline.Entry entry) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("at", entry.firstAt().toString());
    json.put("until", entry.lastAt().toString());
    json.put("event", entry.event());
    json.put("why", entry.why());
    entry
        .sequence()
        .ifPresentOrElse(it -> json.put("sequence", it), () -> json.put("sequence", ""));
    json.put("id", id(entry));
    json.put("attempts", entry.attempts());
    json.put("times", entry.times());
    json.put("by", entry.author());
    json.put("detail", entry.detail());
    return json;
  }

  static Table summary(List<Timeline.Entry> entries) {
    Table table = new Table("time (UTC)", "event", "sequence", "id", "details");
    for (Timeline.Entry entry : entries) {
      table.row(
          TIME.format(entry.firstAt()),
          entry.event(),
          sequence(entry),
          IdText.readable(id(entry)),
          String.join(", ", details(entry)));
    }
    return table;
  }

  private static List<String> details(Timeline.Entry entry) {
    List<String> details = new ArrayList<>();
    if (entry.times() > 1) {
      details.add(entry.times() + " times until " + TIME.format(entry.lastAt()));
    }
    if (!entry.author().isEmpty()) {
      details.add("by " + entry.author());
    }
    if (!entry.why().isEmpty()) {
      details.add(entry.why());
    }
    if (entry.attempts() > 0) {
      details.add("attempt " + entry.attempts());
    }
    if (!entry.detail().isEmpty()) {
      details.add(ErrorText.brief(entry.detail()));
    }
    return details;
  }

  private static Object sequence(Timeline.Entry entry) {
    return entry.sequence().isPresent() ? (Object) entry.sequence().getAsLong() : "";
  }

  private static String id(Timeline.Entry entry) {
    return entry.id().map(Object::toString).orElse("");
  }
}
