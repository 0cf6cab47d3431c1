package dev.lanekeeper.ledger;

import dev.lanekeeper.api.ledger.LedgerOperation;
import dev.lanekeeper.ledger.RawValue.Kind;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads the fields of one ledger record and collects every problem. Not thread-safe. */
final class LedgerFieldReader {
  private final Position position;
  private final Map<Field, RawValue> values;
  private final Notes notes;
  private final List<String> problems = new ArrayList<>();
  private boolean padded;

  LedgerFieldReader(Position position, Map<Field, RawValue> values, Notes notes) {
    this.position = position;
    this.values = values;
    this.notes = notes;
  }

  /** Returns whether a value was accepted only after stripping white space. */
  boolean isPadded() {
    return padded;
  }

  List<String> problems() {
    return problems;
  }

  /** Returns the parsed value, or null after adding a problem. */
  <T> @Nullable T required(
      Field field, @Nullable Kind kind, FieldRule<T> rule, FallbackRule<T> fallback) {
    if (!values.containsKey(field)) {
      boolean always = field == Field.OP || field == Field.ORDER_ID;
      problems.add(
          field.label()
              + (always
                  ? ": missing; every record has it"
                  : ": missing; only a delete goes without"));
    }
    return optional(field, kind, rule, fallback);
  }

  /**
   * Returns the parsed value, or null if it is absent or a problem was added.
   *
   * @param kind the expected JSON type; null for a string or number
   * @param rule parses the documented notation
   * @param fallback parses the notations that {@code rule} refuses
   */
  <T> @Nullable T optional(
      Field field, @Nullable Kind kind, FieldRule<T> rule, FallbackRule<T> fallback) {
    RawValue value = values.get(field);
    if (value == null) {
      return null;
    }
    boolean fits =
        value.kind() == Kind.UNTYPED
            || value.kind() == kind
            || (value.kind() == Kind.TEXT && (kind == Kind.NUMBER || kind == Kind.BOOLEAN))
            || (kind == null && value.kind() != Kind.BOOLEAN);
    if (!fits) {
      problems.add(
          String.format(
              Locale.ROOT,
              "%s: a JSON %s; write %s",
              field.label(),
              value.kind().name().toLowerCase(Locale.ROOT).replace("text", "string"),
              kind == Kind.TEXT ? ValueQuoter.quote(value.text()) : advice(kind)));
      return null;
    }
    try {
      T read = rule.parse(value.text());
      if (value.kind() == Kind.TEXT && kind != Kind.TEXT && kind != null) {
        note(field, value.text(), read);
      }
      return read;
    } catch (FieldException refused) {
      return collectProblem(() -> parseFallback(field, value.text(), fallback, refused));
    }
  }

  private <T> T parseFallback(
      Field field, String text, FallbackRule<T> fallback, FieldException refused)
      throws FieldException {
    T value = fallback.parse(text);
    if (value == null) {
      throw refused;
    }
    padded |= WhiteSpace.surrounds(text);
    note(field, text, value);
    return value;
  }

  private void note(Field field, String text, Object value) {
    notes.addSpelling(
        position,
        field.label(),
        () ->
            String.format(
                Locale.ROOT,
                "%s %s read as %s",
                field.label(),
                ValueQuoter.quote(text),
                display(value)));
  }

  private static Object display(Object value) {
    return switch (value) {
      case LedgerOperation operation -> operation.tag();
      case OffsetDateTime time -> EventTime.format(time);
      default -> value;
    };
  }

  <T> @Nullable T collectProblem(ParseStep<T> step) {
    try {
      return step.get();
    } catch (FieldException refused) {
      problems.add(refused.problem());
      return null;
    }
  }

  private static String advice(@Nullable Kind kind) {
    return kind == Kind.BOOLEAN ? "true or false without quotes" : "a number without quotes";
  }

  /** Parses an unusual but unambiguous notation. */
  interface FallbackRule<T> {
    /** Returns the parsed value, or null if the text is not in this rule's notation. */
    @Nullable T parse(String text) throws FieldException;
  }

  /** A parsing step that can fail. */
  interface ParseStep<T> {
    T get() throws FieldException;
  }
}
