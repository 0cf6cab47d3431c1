package dev.lanekeeper.ledger;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * Converts the values of a ledger record to the documented notation. Exports of databases, data
 * frames and payment providers use other notations, such as {@code 1.0} for a sequence number or
 * {@code t} for true. Not thread-safe.
 */
final class ExportSpellings {
  /** The fields in which a null marker, such as {@code NULL}, cannot be data. */
  private static final List<Field> TYPED_FIELDS =
      List.of(Field.SEQ, Field.AMOUNT, Field.CURRENCY, Field.OCCURRED_AT, Field.LAST);

  private final ExportMarkers markers;
  private final Notes notes;

  ExportSpellings(ValueRules rules, Notes notes) {
    this.markers = new ExportMarkers(rules, notes);
    this.notes = notes;
  }

  /** Returns the rewritten values, without those that are marked as missing. */
  Map<Field, RawValue> normalize(Position position, Map<Field, RawValue> original) {
    Map<Field, RawValue> values = new EnumMap<>(Field.class);
    Cleanup backticks = defaultForBackticks(original);
    Cleanup nulls = defaultForNulls(original);
    original.forEach((field, value) -> {
      String text = value.text();
      if (value.kind() == RawValue.Kind.UNTYPED) {
        text = markers.removeBacktick(position, text, backticks);
        // If a record has a null marker in a field where it cannot be data, such markers mean
        // "missing" in its other fields too. In the order id a marker stays text by default,
        // because the id must be read identically in all records of an order.
        if (text.isEmpty()
            || markers.isMissing(position, text, field == Field.ORDER_ID ? Cleanup.KEEP : nulls)) {
          return;
        }
        if (field != Field.NOTE || ExportMarkers.isNull(text)) {
          markers.warnIfKept(position, field.label(), text);
        }
      }
      values.put(field, new RawValue(respell(position, field, text), value.kind()));
    });
    return values;
  }

  /**
   * Returns whether leading backticks, which some exports add to values, are removed from a record
   * by default. They are removed if its {@code op} field begins with one, because no valid
   * operation does.
   */
  private static Cleanup defaultForBackticks(Map<Field, RawValue> values) {
    RawValue operation = values.get(Field.OP);
    return operation != null && ExportMarkers.hasBacktick(operation.text())
        ? Cleanup.REMOVE
        : Cleanup.KEEP;
  }

  private static Cleanup defaultForNulls(Map<Field, RawValue> values) {
    for (Field field : TYPED_FIELDS) {
      RawValue value = values.get(field);
      if (value != null && ExportMarkers.isNull(value.text())) {
        return Cleanup.REMOVE;
      }
    }
    return Cleanup.KEEP;
  }

  private String respell(Position position, Field field, String text) {
    if (field == Field.AMOUNT || field == Field.OCCURRED_AT) {
      return respellMinus(position, field, text);
    }
    if (field != Field.SEQ && field != Field.LAST) {
      return text;
    }
    String respelled =
        field == Field.SEQ ? SequenceNumber.removeZeroFraction(text) : respellBoolean(text);
    if (!respelled.equals(text)) {
      notes.addExportSpelling(
          position,
          field.label(),
          () -> field.label() + " " + ValueQuoter.quote(text) + " read as " + respelled);
    }
    return respelled;
  }

  /** Replaces the minus sign of Unicode, and the full-width and small forms of the ASCII one. */
  private String respellMinus(Position position, Field field, String text) {
    String respelled = text.replace('−', '-').replace('－', '-').replace('﹣', '-');
    if (!respelled.equals(text)) {
      notes.addSpelling(
          position,
          "minus",
          () -> field.label() + " " + ValueQuoter.quote(text) + " read as " + respelled);
      notes.addChangedReading("minus signs");
    }
    return respelled;
  }

  private static String respellBoolean(String text) {
    return switch (text) {
      case "t", "T", "y", "Y", "1" -> "true";
      case "f", "F", "n", "N", "0" -> "false";
      default -> text;
    };
  }
}
