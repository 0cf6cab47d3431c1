package dev.lanekeeper.producer.check;

import dev.lanekeeper.api.internal.CanonicalJson;
import dev.lanekeeper.ledger.Field;
import dev.lanekeeper.ledger.FileRecord;
import dev.lanekeeper.ledger.GenericRecord;
import dev.lanekeeper.ledger.LedgerRecord;
import dev.lanekeeper.ledger.TimeGuess;
import dev.lanekeeper.ledger.TimeRules;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** A value of a record that can be read as a time. Immutable. */
record FieldTime(String field, String text, TimeGuess guess) {
  private static final Pattern TIME_OF_DAY = Pattern.compile("\\d\\d?:\\d\\d.{0,16}");

  /** An earlier year, as in 0001-01-01, stands for an unknown time. */
  private static final int MIN_YEAR = 1900;

  /** Returns a ledger record's {@code occurred_at}, or all times in a record of other data. */
  static List<FieldTime> allOf(FileRecord record, TimeRules rules) {
    return switch (record) {
      case GenericRecord generic -> ofObject("", CanonicalJson.read(generic.body()), rules);
      case LedgerRecord ledger ->
          ledger
              .occurredAt()
              .filter(time -> time.getYear() >= MIN_YEAR)
              .map(time -> List.of(ofLedger(time.toInstant())))
              .orElse(List.of());
    };
  }

  private static FieldTime ofLedger(Instant time) {
    return new FieldTime(
        Field.OCCURRED_AT.label(), time.toString(), new TimeGuess(time, time, true));
  }

  private static List<FieldTime> ofObject(String prefix, JsonNode object, TimeRules rules) {
    List<FieldTime> times = new ArrayList<>();
    String timeOfDay = separateTimeOfDay(object);
    for (Map.Entry<String, JsonNode> field : object.properties()) {
      String name = prefix + field.getKey();
      if (field.getValue().isObject()) {
        times.addAll(ofObject(name + "/", field.getValue(), rules));
      } else {
        String value = field.getValue().asString("");
        Optional<FieldTime> combined =
            timeOfDay.isEmpty() || value.contains(":")
                ? Optional.empty()
                : parse(name, value + " " + timeOfDay, rules);
        combined.or(() -> parse(name, value, rules)).ifPresent(times::add);
      }
    }
    return times;
  }

  private static Optional<FieldTime> parse(String field, String text, TimeRules rules) {
    return TimeGuess.of(text, rules).map(guess -> new FieldTime(field, text, guess));
  }

  /**
   * Returns the record's time of day if it is in a field separate from the date, or else an empty
   * string.
   */
  private static String separateTimeOfDay(JsonNode object) {
    for (Map.Entry<String, JsonNode> field : object.properties()) {
      String value = field.getValue().asString("");
      if (TIME_OF_DAY.matcher(value).matches() && TimeTrend.isTimeName(field.getKey())) {
        return value;
      }
    }
    return "";
  }
}
