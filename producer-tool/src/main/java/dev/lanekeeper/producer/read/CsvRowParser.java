package dev.lanekeeper.producer.read;

import dev.lanekeeper.ledger.ParsedRecord;
import dev.lanekeeper.ledger.Position;
import java.util.List;

/** Turns the rows of one CSV file into records. Not thread-safe. */
interface CsvRowParser {
  /** Returns whether a line has all required column names, ignoring case and spacing. */
  boolean isHeader(List<String> names);

  /** Returns whether a line has all required column names in their exact spelling. */
  boolean isExactHeader(List<String> names);

  /** Returns how many of the column names this parser recognizes. */
  long countKnownNames(List<String> names);

  /** Reads the header, whose columns may be in any order, and returns its problems. */
  List<String> readHeader(Position position, List<String> names);

  /** Parses a row that is not blank and has a field for each named column. */
  ParsedRecord parse(Position position, CsvRow row);

  /** Returns whether all columns that identify a record are blank. */
  boolean lacksIdentity(CsvRow row);
}
