package dev.lanekeeper.ledger;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A parsed JSON object. Numbers keep their text and are never converted to double. Null and the
 * empty string count as absent. Immutable.
 *
 * @param names all keys in text order, including those without a value
 * @param nested the values that are objects; an array is represented by an empty object
 */
public record JsonObject(
    Map<String, Boolean> names, Map<String, RawValue> scalars, Map<String, JsonObject> nested) {

  boolean has(String name) {
    return names.containsKey(name);
  }

  @Nullable String text(String name) {
    RawValue value = scalars.get(name);
    return value == null ? null : value.text();
  }

  /** Thrown if a JSON value is not a valid record. */
  public static final class MalformedObjectException extends Exception {
    private static final long serialVersionUID = 1L;

    private final String problem;
    private final boolean genericData;

    public MalformedObjectException(String problem) {
      this(problem, false);
    }

    private MalformedObjectException(String problem, boolean genericData) {
      super(problem, null, false, false);
      this.problem = problem;
      this.genericData = genericData;
    }

    /** Creates the exception for valid JSON that is not a ledger record. */
    public static MalformedObjectException ofOtherData(String problem) {
      return new MalformedObjectException(problem, true);
    }

    /**
     * Returns whether the object is generic (non-ledger) data, in which case the rest of the file
     * probably is too.
     */
    public boolean isOtherData() {
      return genericData;
    }

    public String problem() {
      return problem;
    }
  }
}
