package dev.lanekeeper.ledger;

import java.nio.file.Path;
import java.util.OptionalLong;

/**
 * A position in a file. Immutable.
 *
 * @param line the physical line, from 1, or {@link #WHOLE_FILE}
 * @param record the record number from 1; empty if the line is enough to find the record
 */
public record Position(Path file, long line, OptionalLong record) {
  /** The line of a problem that has no known place in its file. */
  public static final long WHOLE_FILE = 0;

  public static Position ofLine(Path file, long line) {
    return new Position(file, line, OptionalLong.empty());
  }

  /** Returns the prefix of error messages, such as {@code ledger.csv: line 7}. */
  @Override
  public String toString() {
    return file
        + (line == WHOLE_FILE ? "" : ": line " + line)
        + (record.isPresent() ? " (record " + record.getAsLong() + ")" : "");
  }
}
