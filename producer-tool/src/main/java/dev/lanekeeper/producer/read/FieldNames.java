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
 * Maps the columns or keys of one ledger file to fields. An unknown name is ignored unless it
 * resembles a known one, because a typo must not disable the protection of an order. Not
 * thread-safe.
 */
final class FieldNames {

  private static final int REMEMBERED = 1_000;

  /** A name with this part is never ignored, because ordering depends on the sequence. */
  private static final String SEQUENCE = "seq";

  private static final String OTHER_DATA = "not a ledger: ";

  private final String kind;
  private final Notes notes;
  private final Map<String, Meaning> others = new HashMap<>();

  /**
   * The result of resolving a name. Immutable.
   *
   * @param field the field; empty if the name is unknown
   * @param problem the reason to refuse the name; empty if it is read or ignored
   */
  record Meaning(Optional<Field> field, Optional<String> problem) {}

  /**
   * @param kind the word for a name in messages: "column" or "key"
   */
  FieldNames(String kind, Notes notes) {
    this.kind = kind;
    this.notes = notes;
  }

  /** Resolves a name that matches no field exactly. */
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

  /** Returns whether a problem came from {@link #notALedger}. */
  static boolean isAboutOtherData(String problem) {
    return problem.startsWith(OTHER_DATA);
  }

  /** Returns the number of distinct fields among the names. */
  static long known(List<String> names) {
    return names.stream().map(Field::spelledAs).flatMap(Optional::stream).distinct().count();
  }

  /**
   * Returns advice for data that is not a ledger: no name resembles {@code op}, and some names are
   * unknown. Returns empty for a ledger, even with misspelled names.
   *
   * @param missing the phrase for an absent name, such as "it has no key"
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
