package dev.lanekeeper.ledger;

import java.util.List;
import java.util.Optional;

/** The result of parsing one row or object of a file. */
public sealed interface ParsedRecord {
  /** Returns the position at which the row or object begins. */
  Position position();

  /** A record whose fields are all valid. */
  record Valid(Position position, FileRecord record) implements ParsedRecord {}

  /**
   * A record that is malformed or has invalid fields.
   *
   * @param problems one message per problem, without the position
   * @param identity the record's group and sequence; empty if the group is unknown
   */
  record Invalid(Position position, List<String> problems, Optional<RecordIdentity> identity)
      implements ParsedRecord {
    public Invalid {
      problems = List.copyOf(problems);
    }

    /** Creates an invalid record with one problem and an unknown message group. */
    public Invalid(Position position, String problem) {
      this(position, List.of(problem), Optional.empty());
    }
  }

  /** A row in which all values are empty, as is common in spreadsheet exports. */
  record Blank(Position position) implements ParsedRecord {}

  /** A repeated header, as in concatenated exports, or a line of a footer. */
  record HeaderOrFooter(Position position) implements ParsedRecord {}
}
