package dev.lanekeeper.producer.read;

import dev.lanekeeper.producer.record.Field;
import dev.lanekeeper.producer.record.Notes;
import dev.lanekeeper.producer.record.Position;
import dev.lanekeeper.producer.record.WhiteSpace;
import dev.lanekeeper.program.settings.Suggestion;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the fields that the columns or keys of one ledger file mean. An unknown name is left out,
 * unless it resembles a known one: a typo must not switch off the protection of an order. For one
 * thread.
 */
final class FieldNames {
  /** More different keys than this are looked up each time. */
  private static final int REMEMBERED = 1_000;

  /** Which order protection depends on, whatever else the name says. */
  private static final String SEQUENCE = "seq";

  private static final String OTHER_DATA = "not a ledger: ";

  private final String kind;
  private final Notes notes;
  private final Map<String, Meaning> others = new HashMap<>();

  /**
   * What a name means. Immutable.
   *
   * @param field empty for none
   * @param problem why it cannot be read; empty when it can, or is left out
   */
  record Meaning(Optional<Field> field, Optional<String> problem) {}

  /**
   * @param kind what has the names: column or key
   */
  FieldNames(String kind, Notes notes) {
    this.kind = kind;
    this.notes = notes;
  }

  /** Finds the meaning of a name that no field has to the letter. */
  Meaning other(Position position, String name) {
    Meaning meaning = others.get(name);
    if (meaning == null) {
      meaning = meaning(name);
      if (others.size() < REMEMBERED) {
        others.put(name, meaning);
      }
    }
    if (meaning.problem().isEmpty()) {
      Optional<Field> field = meaning.field();
      notes.addSpelling(
          position,
          others.containsKey(name) ? kind + " " + name : "further names",
          () ->
              kind + " '" + name + "' " + field.map(f -> "read as " + f.label()).orElse("ignored"));
    }
    return meaning;
  }

  private Meaning meaning(String name) {
    Optional<Field> field = Field.spelledAs(name);
    Optional<String> meant =
        field.isPresent() || WhiteSpace.isBlank(name) ? Optional.empty() : resembled(name);
    return new Meaning(
        field,
        meant.map(known -> "unknown " + kind + " '" + name + "'; did you mean '" + known + "'?"));
  }

  private static Optional<String> resembled(String name) {
    String normalized = Field.normalized(name);
    return normalized.contains(SEQUENCE)
        ? Optional.of(Field.SEQ.label())
        : Suggestion.nearest(normalized, Field.labels());
  }

  /** Whether a problem is one that {@link #notALedger} found. */
  static boolean isAboutOtherData(String problem) {
    return problem.startsWith(OTHER_DATA);
  }

  /** How many fields have one of these names. */
  static long known(List<String> names) {
    return names.stream().map(Field::spelledAs).flatMap(Optional::stream).distinct().count();
  }

  /**
   * Says how to send data that is no ledger: no name is like the one of the operation, and some are
   * of no field. Empty for a ledger, also for one with misspelled names.
   *
   * @param missing says that a name is not there, such as "it has no key"
   */
  static Optional<String> notALedger(String missing, Collection<String> names) {
    Set<String> normalized = names.stream().map(Field::normalized).collect(Collectors.toSet());
    boolean hasOperations =
        normalized.stream()
            .anyMatch(name -> Suggestion.nearest(name, List.of(Field.OP.label())).isPresent());
    return hasOperations || normalized.stream().allMatch(name -> Field.of(name).isPresent())
        ? Optional.empty()
        : Optional.of(
            OTHER_DATA
                + missing
                + " '"
                + Field.OP.label()
                + "'; 'replay' sends other data too, with --group-field, --id-field and --type or"
                + " --type-field");
  }
}
