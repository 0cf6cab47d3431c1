package dev.lanekeeper.core.schema;

import java.util.List;

/**
 * A table, column, key or index that Lanekeeper's statements depend on.
 *
 * @param table the table's name in lower case
 * @param columns the column's name, or the columns of a key or index in order; empty for a table
 */
public record SchemaPart(Kind kind, String table, List<String> columns) {
  /** The kinds of part, most important first. */
  public enum Kind {
    TABLE,
    COLUMN,
    /** A primary or unique key. */
    KEY,
    /** A non-unique index, which is needed only for performance. */
    INDEX
  }

  /** Parses a line of the resource that lists the expected schema. */
  static SchemaPart parse(String line) {
    String[] words = line.split(" ", 3);
    return new SchemaPart(
        Kind.valueOf(words[0]),
        words[1],
        words.length < 3 ? List.of() : List.of(words[2].split(" ")));
  }

  @Override
  public String toString() {
    return switch (kind) {
      case TABLE -> "table " + table;
      case COLUMN -> "column " + table + "." + columns.getFirst();
      case KEY -> "unique key of " + table + " (" + String.join(", ", columns) + ")";
      case INDEX -> "index on " + table + " (" + String.join(", ", columns) + ")";
    };
  }
}
