package dev.lanekeeper.producer.read;

import java.io.Closeable;
import java.io.IOException;
import java.io.Reader;
import java.util.Locale;
import java.util.Optional;

/**
 * Splits text at line feeds only, because JSON strings may contain other line separators. The line
 * length is limited. Not thread-safe.
 */
final class LineReader implements Closeable {
  private final Reader reader;
  private final int maxLength;
  private final char[] buffer = new char[16 * 1024];
  private int position;
  private int limit;
  private long number;

  LineReader(Reader reader, int maxLength) {
    this.reader = reader;
    this.maxLength = maxLength;
  }

  /**
   * Returns the next line without its line feed, or empty at the end.
   *
   * @throws MalformedTextException if the line is too long or cannot be decoded
   */
  Optional<String> next() throws IOException {
    StringBuilder line = new StringBuilder();
    number++;
    while (true) {
      if (position == limit && !fill()) {
        return line.isEmpty() ? Optional.empty() : Optional.of(line.toString());
      }
      int end = position;
      while (end < limit && buffer[end] != '\n') {
        end++;
      }
      line.append(buffer, position, end - position);
      position = end;
      if (line.length() > maxLength) {
        throw new MalformedTextException(
            number,
            String.format(
                Locale.ROOT,
                "the line has more than %d characters; write one record per line",
                maxLength));
      }
      if (position < limit) {
        position++;
        return Optional.of(line.toString());
      }
    }
  }

  /** Returns the number of the last line read, from 1. */
  long number() {
    return number;
  }

  private boolean fill() throws IOException {
    position = 0;
    limit = Math.max(0, reader.read(buffer, 0, buffer.length));
    return limit > 0;
  }

  @Override
  public void close() throws IOException {
    reader.close();
  }
}
