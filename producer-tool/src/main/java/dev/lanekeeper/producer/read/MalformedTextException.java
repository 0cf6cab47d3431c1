package dev.lanekeeper.producer.read;

import dev.lanekeeper.ledger.ParsedRecord;
import dev.lanekeeper.ledger.Position;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Thrown if an input file cannot be read further because of a decoding error, a syntax error or an
 * exceeded size limit.
 */
final class MalformedTextException extends IOException {
  private static final long serialVersionUID = 1L;

  private final long line;
  private final String problem;

  MalformedTextException(long line, String problem) {
    super(problem);
    this.line = line;
    this.problem = problem;
  }

  ParsedRecord toRecord(Path file) {
    return new ParsedRecord.Invalid(Position.ofLine(file, line), problem);
  }
}
