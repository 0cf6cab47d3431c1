package dev.lanekeeper.producer.read;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lanekeeper.api.internal.CanonicalJson;
import dev.lanekeeper.common.settings.Suggestion;
import dev.lanekeeper.ledger.Cleanup;
import dev.lanekeeper.ledger.ExcelText;
import dev.lanekeeper.ledger.ExportMarkers;
import dev.lanekeeper.ledger.Field;
import dev.lanekeeper.ledger.FieldMapping;
import dev.lanekeeper.ledger.JsonLimits;
import dev.lanekeeper.ledger.Notes;
import dev.lanekeeper.ledger.ParsedRecord;
import dev.lanekeeper.ledger.Position;
import dev.lanekeeper.ledger.ValueRules;
import dev.lanekeeper.ledger.WhiteSpace;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Parses the CSV rows of one file as generic (non-ledger) records, keyed by column name. Not
 * thread-safe.
 */
final class GenericRowParser implements CsvRowParser {
  /** The kind of note for a row that would lose a value if unnamed columns shared one field. */
  static final String UNNAMED_COLUMNS = "unnamed columns";

  private final FieldMapping fields;
  private final Notes notes;
  private final ValueRules rules;
  private final ExportMarkers markers;
  private final BooleanSupplier needsColumnNames;
  private final Map<Integer, String> positionalNames = new TreeMap<>();
  private List<String> columns = List.of();
  private Set<String> mappedColumns = Set.of();
  private boolean exactHeader;

  GenericRowParser(FieldMapping fields, ReadingContext context) {
    this.fields = fields;
    this.notes = context.notes();
    this.rules = context.rules().values();
    this.markers = new ExportMarkers(rules, notes);
    this.needsColumnNames = context.needsColumnNames();
  }

  @Override
  public boolean isHeader(List<String> names) {
    Set<String> normalized = names.stream().map(Field::normalize).collect(Collectors.toSet());
    return fields.names(name -> normalized.contains(Field.normalize(name))).stream()
        .allMatch(name -> normalized.contains(Field.normalize(name)));
  }

  @Override
  public boolean isExactHeader(List<String> names) {
    return names.containsAll(fields.names(names::contains));
  }

  @Override
  public long countKnownNames(List<String> names) {
    Set<String> normalized = names.stream().map(Field::normalize).collect(Collectors.toSet());
    return fields.names(name -> normalized.contains(Field.normalize(name))).stream()
        .filter(name -> normalized.contains(Field.normalize(name)))
        .count();
  }

  @Override
  public List<String> readHeader(Position position, List<String> names) {
    exactHeader = isExactHeader(names);
    columns = exactHeader ? List.copyOf(names) : normalizeColumns(position, names);
    List<String> problems = new ArrayList<>();
    Set<String> seen = new HashSet<>();
    for (String name : columns) {
      if (name.getBytes(UTF_8).length > JsonLimits.MAX_KEY_LENGTH) {
        return List.of(
            "a column name has more than " + JsonLimits.MAX_KEY_LENGTH + " bytes; shorten it");
      }
      if (!seen.add(name) && !name.isEmpty()) {
        problems.add("column '" + name + "' appears twice; name one of them differently");
      }
    }
    mappedColumns = Set.copyOf(fields.names(seen::contains));
    for (String name : fields.names(seen::contains)) {
      if (!seen.contains(name)) {
        problems.add("column '" + name + "' is missing" + Suggestion.didYouMean(name, columns));
      }
    }
    // Other files keep their bodies, because a changed body conflicts with the one that was sent.
    if (Collections.frequency(columns, "") > 1 && needsColumnNames.getAsBoolean()) {
      nameByPosition(seen);
    }
    return List.copyOf(problems);
  }

  /** Names each unnamed column after the first. */
  private void nameByPosition(Set<String> taken) {
    for (int i = columns.indexOf("") + 1; i < columns.size(); i++) {
      if (columns.get(i).isEmpty()) {
        String name = "column_" + (i + 1);
        while (taken.contains(name)) {
          name += "_";
        }
        positionalNames.put(i, name);
      }
    }
  }

  /**
   * Returns the column names without surrounding white space. If a name differs only in case or
   * spacing from a field name in a command-line option, the option's spelling is returned.
   */
  private List<String> normalizeColumns(Position position, List<String> names) {
    Set<String> normalized = names.stream().map(Field::normalize).collect(Collectors.toSet());
    List<String> wanted = fields.names(name -> normalized.contains(Field.normalize(name)));
    return names.stream()
        .map(name -> {
          String column =
              wanted.stream()
                  .filter(option -> Field.normalize(option).equals(Field.normalize(name)))
                  .findFirst()
                  .orElseGet(() -> WhiteSpace.strip(name));
          if (!column.equals(name)) {
            notes.addSpelling(
                position, "column " + name, () -> "column '" + name + "' read as '" + column + "'");
          }
          return column;
        })
        .toList();
  }

  @Override
  public ParsedRecord parse(Position position, CsvRow row) {
    ObjectNode record = JsonNodeFactory.instance.objectNode();
    boolean hasUnnamedValue = false;
    boolean needsNames = false;
    for (int i = 0; i < row.size(); i++) {
      String name = columns.get(i);
      boolean isSequence = name.equals(fields.sequence().orElse(null));
      String text =
          markers.removeBacktick(position, row.get(i), isSequence ? Cleanup.REMOVE : Cleanup.KEEP);
      if (mappedColumns.contains(name)) {
        markers.warnIfKept(position, name, text);
        text = unwrapFormula(position, name, text);
      }
      boolean isMissing = markers.isMissing(position, text, Cleanup.KEEP);
      if (exactHeader || !name.isEmpty() || !text.isEmpty()) {
        // A row without such values has the same body in every file.
        if (!text.isEmpty() || !positionalNames.containsKey(i)) {
          record.put(positionalNames.getOrDefault(i, name), isMissing ? null : text);
        }
        if (name.isEmpty()) {
          needsNames |= hasUnnamedValue;
          hasUnnamedValue |= !isMissing && !WhiteSpace.isBlank(text);
        }
      }
    }
    ParsedRecord parsed = fields.parse(position, record, CanonicalJson.write(record), rules, notes);
    if (needsNames && parsed instanceof ParsedRecord.Valid) {
      notes.addWarning(position, UNNAMED_COLUMNS, this::describeUnnamedColumns);
    }
    return parsed;
  }

  private String describeUnnamedColumns() {
    return "several columns have no name, so the first is sent as '', and the others by their position, as '"
        + String.join("', '", positionalNames.values())
        + "'; to choose their names, write them in the header";
  }

  private String unwrapFormula(Position position, String name, String text) {
    String value = ExcelText.unwrap(text);
    if (!value.equals(text)) {
      notes.addSpelling(position, name, () -> "field '" + name + "' " + text + " read as " + value);
    }
    return value;
  }

  @Override
  public boolean lacksIdentity(CsvRow row) {
    for (int i = 0; i < row.size(); i++) {
      if (mappedColumns.contains(columns.get(i)) && !WhiteSpace.isBlank(row.get(i))) {
        return false;
      }
    }
    return true;
  }
}
