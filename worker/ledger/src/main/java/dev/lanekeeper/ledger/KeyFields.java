package dev.lanekeeper.ledger;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The fields that form a message group or an id. The value of a single field is used as it is.
 * Several values are joined by colons. Their own colons and percent signs are percent-encoded, so
 * different values never form the same key. Immutable.
 *
 * @param option field names or {@code json:} pointers, separated by commas
 */
public record KeyFields(String option) implements GroupSource {
  /** The longest id that a worker accepts. */
  private static final int MAX_ID_BYTES = 250;

  /**
   * Returns the field names by splitting the option at its commas. The option is not split if a
   * field with exactly that name exists.
   */
  @Override
  public List<String> names(Predicate<String> exists) {
    return exists.test(option) ? List.of(option) : List.of(option.split(",", -1));
  }

  @Override
  public @Nullable String parseGroup(GenericFieldReader reader) {
    return parse(reader, "message group", MAX_GROUP_BYTES, false);
  }

  /**
   * Returns a record's id. If it is invalid, adds a problem to {@code reader} and returns null. If
   * the id consists of several fields, some of them may be empty, such as a refund number that only
   * refunds have.
   */
  @Nullable String parseId(GenericFieldReader reader) {
    return parse(reader, "id", MAX_ID_BYTES, true);
  }

  private @Nullable String parse(
      GenericFieldReader reader, String noun, int maxBytes, boolean allowEmptyParts) {
    List<String> names = names(reader::has);
    if (names.size() == 1) {
      return reader.identifier(names.getFirst(), maxBytes);
    }
    boolean acceptEmpty = allowEmptyParts && !names.stream().allMatch(reader::isEmpty);
    List<String> parts = new ArrayList<>();
    for (String name : names) {
      String part =
          acceptEmpty && reader.isEmpty(name) ? "" : reader.identifier(name, Integer.MAX_VALUE);
      if (part != null) {
        parts.add(part.replace("%", "%25").replace(":", "%3A"));
      }
    }
    String label = noun + " of '" + String.join("' and '", names) + "'";
    return parts.size() < names.size()
        ? null
        : reader.applyRule(String.join(":", parts), key -> Identifier.parse(label, key, maxBytes));
  }
}
