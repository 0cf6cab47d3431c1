package dev.lanekeeper.ledger;

import dev.lanekeeper.ledger.JsonObject.MalformedObjectException;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Converts the JSON objects or CloudEvents of one file to ledger records. Not thread-safe. */
public final class LedgerObjectParser {
  private final LedgerRecordParser records;
  private final FieldNames fieldNames;

  public LedgerObjectParser(LedgerRecordParser records, Notes notes) {
    this.records = records;
    this.fieldNames = new FieldNames("key", notes);
  }

  public ParsedRecord parse(Position position, JsonObject object) throws MalformedObjectException {
    boolean event = CloudEventJson.isCloudEvent(object);
    Map<Field, RawValue> values = fields(position, event ? CloudEventJson.data(object) : object);
    if (event) {
      CloudEventJson.time(object).ifPresent(time -> values.putIfAbsent(Field.OCCURRED_AT, time));
    }
    return records.parse(position, values);
  }

  private Map<Field, RawValue> fields(Position position, JsonObject object)
      throws MalformedObjectException {
    Optional<String> genericData =
        FieldNames.nonLedgerProblem("it has no key", object.names().keySet());
    if (genericData.isPresent()) {
      throw MalformedObjectException.ofOtherData(genericData.get());
    }
    Map<Field, RawValue> values = new EnumMap<>(Field.class);
    Set<Field> seen = EnumSet.noneOf(Field.class);
    for (String name : object.names().keySet()) {
      Optional<Field> field = field(position, name);
      if (field.isEmpty()) {
        continue;
      }
      if (!seen.add(field.get())) {
        throw new MalformedObjectException("key '" + name + "' appears twice; leave one out");
      }
      if (object.nested().containsKey(name)) {
        throw new MalformedObjectException(
            "key '" + name + "' holds an object or array; write a plain value");
      }
      RawValue value = object.scalars().get(name);
      if (value != null) {
        values.put(field.get(), value);
      }
    }
    return values;
  }

  private Optional<Field> field(Position position, String name) throws MalformedObjectException {
    Optional<Field> field = Field.of(name);
    if (field.isPresent()) {
      return field;
    }
    FieldNames.Resolution resolution = fieldNames.resolveInexact(position, name);
    if (resolution.problem().isPresent()) {
      throw new MalformedObjectException(resolution.problem().get());
    }
    return resolution.field();
  }
}
