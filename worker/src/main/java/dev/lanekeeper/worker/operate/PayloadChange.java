package dev.lanekeeper.worker.operate;

import dev.lanekeeper.api.internal.CanonicalJson;
import dev.lanekeeper.core.message.BodyText;
import java.util.Arrays;
import java.util.Optional;
import java.util.TreeSet;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A short comparison of two payloads. Immutable.
 *
 * @param before the old values of changed and removed JSON members, or the whole old payload if
 *     either payload is not a JSON object
 * @param after the new values of changed and added members, or the whole new payload
 */
public record PayloadChange(String before, String after) {
  private static final int MAX_LENGTH = 200;
  private static final String EMPTY_OBJECT = "{}";

  /** Compares two payloads, member by member if both are JSON objects. */
  public static PayloadChange of(byte[] old, byte[] corrected) {
    Optional<ObjectNode> before = object(old);
    Optional<ObjectNode> after = object(corrected);
    if (before.isEmpty() || after.isEmpty()) {
      return new PayloadChange(
          BodyText.line(old, MAX_LENGTH), BodyText.line(corrected, MAX_LENGTH));
    }
    ObjectNode oldMembers = JsonNodeFactory.instance.objectNode();
    ObjectNode newMembers = JsonNodeFactory.instance.objectNode();
    TreeSet<String> names = new TreeSet<>(before.get().propertyNames());
    names.addAll(after.get().propertyNames());
    for (String name : names) {
      if (!isSame(before.get(), after.get(), name)) {
        copy(before.get(), oldMembers, name);
        copy(after.get(), newMembers, name);
      }
    }
    return new PayloadChange(
        BodyText.line(CanonicalJson.write(oldMembers), MAX_LENGTH),
        BodyText.line(CanonicalJson.write(newMembers), MAX_LENGTH));
  }

  public boolean isNone() {
    return before.equals(EMPTY_OBJECT) && after.equals(EMPTY_OBJECT);
  }

  private static boolean isSame(ObjectNode before, ObjectNode after, String name) {
    return before.has(name)
        && after.has(name)
        && Arrays.equals(
            CanonicalJson.write(before.path(name)), CanonicalJson.write(after.path(name)));
  }

  private static void copy(ObjectNode from, ObjectNode to, String name) {
    if (from.has(name)) {
      to.set(name, from.path(name));
    }
  }

  private static Optional<ObjectNode> object(byte[] body) {
    try {
      return CanonicalJson.read(body) instanceof ObjectNode object
          ? Optional.of(object)
          : Optional.empty();
    } catch (JacksonException | ArithmeticException | NumberFormatException malformed) {
      return Optional.empty();
    }
  }
}
