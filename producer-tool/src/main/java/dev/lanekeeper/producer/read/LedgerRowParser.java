package dev.lanekeeper.producer.read;

import dev.lanekeeper.ledger.Field;
import dev.lanekeeper.ledger.FieldNames;
import dev.lanekeeper.ledger.LedgerRecordParser;
import dev.lanekeeper.ledger.ParsedRecord;
import dev.lanekeeper.ledger.Position;
import dev.lanekeeper.ledger.RawValue;
import dev.lanekeeper.ledger.WhiteSpace;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Parses the CSV rows of one file as ledger records. Not thread-safe. */
final class LedgerRowParser implements CsvRowParser {
  private static final List<Field> IDENTIFYING_FIELDS = List.of(Field.OP, Field.ORDER_ID);

  private final LedgerRecordParser records;
  private final FieldNames fieldNames;
  private @Nullable Field[] columns = new Field[0];

  LedgerRowParser(ReadingContext context) {
    this.records = context.ledgerRecords();
    this.fieldNames = new FieldNames("column", context.notes());
  }

  @Override
  public boolean isHeader(List<String> names) {
    return names.stream()
        .map(Field::ofLenient)
        .flatMap(Optional::stream)
        .toList()
        .containsAll(IDENTIFYING_FIELDS);
  }

  @Override
  public boolean isExactHeader(List<String> names) {
    return IDENTIFYING_FIELDS.stream().map(Field::label).allMatch(names::contains);
  }

  @Override
  public long countKnownNames(List<String> names) {
    return FieldNames.countKnown(names);
  }

  @Override
  public List<String> readHeader(Position position, List<String> names) {
    Optional<String> otherData =
        FieldNames.nonLedgerProblem("the first lines have no column", names);
    if (otherData.isPresent()) {
      return List.of(otherData.get());
    }
    columns = new Field[names.size()];
    List<String> problems = new ArrayList<>();
    Set<Field> seen = EnumSet.noneOf(Field.class);
    for (int i = 0; i < columns.length; i++) {
      String name = names.get(i);
      Optional<Field> field = Field.of(name);
      if (field.isEmpty()) {
        FieldNames.Resolution resolution = fieldNames.resolveInexact(position, name);
        resolution.problem().ifPresent(problems::add);
        field = resolution.field();
      }
      if (field.isPresent() && !seen.add(field.get())) {
        problems.add("column '" + name + "' appears twice; leave one out");
      }
      columns[i] = field.orElse(null);
    }
    for (Field field : Field.values()) {
      if (field.isRequiredColumn() && !seen.contains(field)) {
        problems.add("column '" + field.label() + "' is missing");
      }
    }
    return List.copyOf(problems);
  }

  @Override
  public ParsedRecord parse(Position position, CsvRow row) {
    Map<Field, RawValue> values = new EnumMap<>(Field.class);
    for (int i = 0; i < row.size(); i++) {
      Field field = columns[i];
      String text = row.get(i);
      if (field != null && !text.isEmpty()) {
        values.put(field, new RawValue(text, RawValue.Kind.UNTYPED));
      }
    }
    return records.parse(position, values);
  }

  @Override
  public boolean lacksIdentity(CsvRow row) {
    for (int i = 0; i < row.size(); i++) {
      Field field = columns[i];
      if (field != null && IDENTIFYING_FIELDS.contains(field) && !WhiteSpace.isBlank(row.get(i))) {
        return false;
      }
    }
    return true;
  }
}
