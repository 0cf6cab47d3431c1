package dev.lanekeeper.producer.read;

import dev.lanekeeper.producer.record.ParsedRecord;
import dev.lanekeeper.producer.record.Position;
import java.util.List;

/** Turns the rows of one CSV file into records. For one thread. */
interface CsvRowParser {
  /** Whether a line has the names without which no record can be read, however they are spelled. */
  boolean isHeader(List<String> names);

  /** Whether it has these names to the letter. */
  boolean isExactHeader(List<String> names);

  /** How many of its names are known. */
  long known(List<String> names);

  /** Takes the header, which names the columns in any order, and returns what is wrong with it. */
  List<String> begin(Position position, List<String> names);

  /** Reads a row that has as many fields as the header, one of them with a value. */
  ParsedRecord parse(Position position, CsvRow row);

  /** Whether a row has no value in any column that tells records from each other. */
  boolean isNameless(CsvRow row);
}
