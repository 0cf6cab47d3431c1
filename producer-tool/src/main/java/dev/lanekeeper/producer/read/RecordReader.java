package dev.lanekeeper.producer.read;

import dev.lanekeeper.ledger.ParsedRecord;
import java.io.Closeable;
import java.io.IOException;
import java.util.Optional;

/**
 * Reads the records of one file in file order, keeping only one record in memory. Not thread-safe.
 */
public interface RecordReader extends Closeable {

  /**
   * Returns the next record, or empty at the end of the file or after an unrecoverable problem.
   *
   * @throws IOException if reading fails; invalid content is returned as an invalid record
   */
  Optional<ParsedRecord> next() throws IOException;
}
