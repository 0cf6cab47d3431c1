package dev.lanekeeper.producer.read;

import dev.lanekeeper.ledger.JsonLimits;
import dev.lanekeeper.ledger.JsonObject;
import dev.lanekeeper.ledger.ParsedRecord;
import dev.lanekeeper.ledger.Position;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Path;
import java.util.Optional;

/** Reads JSON Lines: one object per line. Blank lines are skipped. Not thread-safe. */
final class JsonLinesRecordReader implements RecordReader {
  /** Turns a line into a record. */
  interface LineParser {
    ParsedRecord parse(Position position, String line) throws JsonObject.MalformedObjectException;
  }

  private final Path file;
  private final LineParser parser;
  private final LineReader lines;
  private boolean ended;
  private long records;

  JsonLinesRecordReader(Path file, Reader reader, LineParser parser) {
    this.file = file;
    this.parser = parser;
    this.lines = new LineReader(reader, JsonLimits.MAX_RECORD_LENGTH);
  }

  @Override
  public Optional<ParsedRecord> next() throws IOException {
    if (ended) {
      return Optional.empty();
    }
    try {
      return lines.next().map(this::record);
    } catch (MalformedTextException malformed) {
      ended = true;
      return Optional.of(malformed.toRecord(file));
    }
  }

  private ParsedRecord record(String line) {
    Position position = Position.ofLine(file, lines.number());
    if (line.isBlank()) {
      return new ParsedRecord.Blank(position);
    }
    records++;
    try {
      return parser.parse(position, line);
    } catch (JsonObject.MalformedObjectException malformed) {
      ended = records == 1 && malformed.isOtherData();
      return new ParsedRecord.Invalid(position, malformed.problem());
    }
  }

  @Override
  public void close() throws IOException {
    lines.close();
  }
}
