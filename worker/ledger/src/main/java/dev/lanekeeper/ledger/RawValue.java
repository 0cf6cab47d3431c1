package dev.lanekeeper.ledger;

/**
 * The unparsed value of a field. Immutable.
 *
 * @param text the characters, without a JSON string's quotes and escapes
 * @param kind the value's type in the file
 */
public record RawValue(String text, Kind kind) {

  /** The type of a value in the file. */
  public enum Kind {
    /** A CSV field, which has no type. */
    UNTYPED,
    /** A JSON string. */
    TEXT,
    /** A JSON number, in its original spelling. */
    NUMBER,
    /** A JSON {@code true} or {@code false}. */
    BOOLEAN
  }
}
