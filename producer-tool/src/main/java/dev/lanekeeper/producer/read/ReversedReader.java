package dev.lanekeeper.producer.read;

import dev.lanekeeper.ledger.ParsedRecord;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * Returns the records of a file in reverse order, holding all of them in memory. Not thread-safe.
 */
final class ReversedReader implements RecordReader {
  private final RecordReader reader;
  private final Deque<ParsedRecord> records = new ArrayDeque<>();
  private boolean read;

  ReversedReader(RecordReader reader) {
    this.reader = reader;
  }

  @Override
  public Optional<ParsedRecord> next() throws IOException {
    while (!read) {
      reader.next().ifPresentOrElse(records::push, () -> read = true);
    }
    return Optional.ofNullable(records.poll());
  }

  @Override
  public void close() throws IOException {
    reader.close();
  }
}
