package dev.lanekeeper.producer.record;

import java.util.List;
import java.util.Optional;

/** A record of a file, checked by the rules of its fields. */
public sealed interface ParsedRecord {
  /** Where it begins. */
  Position position();

  /** Each of its fields obeys its rule. */
  record Valid(Position position, FileRecord record) implements ParsedRecord {}

  /**
   * It cannot be read, or some of its fields break their rules.
   *
   * @param problems one line each, without the position
   * @param identity empty when it does not say which group it belongs to
   */
  record Invalid(Position position, List<String> problems, Optional<RecordIdentity> identity)
      implements ParsedRecord {
    public Invalid {
      problems = List.copyOf(problems);
    }

    /** A place in a file that holds no record. */
    public Invalid(Position position, String problem) {
      this(position, List.of(problem), Optional.empty());
    }
  }

  /** A row without a single value, as spreadsheets leave behind. */
  record Blank(Position position) implements ParsedRecord {}

  /** A repeated header, as in concatenated exports, or a line of a footer. */
  record HeaderOrFooter(Position position) implements ParsedRecord {}
}
