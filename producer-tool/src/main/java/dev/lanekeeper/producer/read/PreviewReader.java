package dev.lanekeeper.producer.read;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.util.List;
import org.apache.commons.io.input.BoundedReader;

/** A reader whose first lines can be previewed and skipped. Not thread-safe. */
final class PreviewReader extends Reader {
  private static final int MAX_PREVIEW_LENGTH = 1024 * 1024;

  private final BufferedReader in;
  private long lineLength;
  private long longestLineLength;
  private char lastCharacter;

  PreviewReader(Reader in) {
    this.in = new BufferedReader(in);
  }

  /** Returns the first lines without their terminators, and leaves them to be read again. */
  List<String> previewLines(int maxLines) throws IOException {
    in.mark(MAX_PREVIEW_LENGTH);
    try {
      List<String> lines =
          new BufferedReader(new BoundedReader(in, MAX_PREVIEW_LENGTH))
              .lines()
              .limit(maxLines)
              .toList();
      in.reset();
      return lines;
    } catch (UncheckedIOException failure) {
      throw failure.getCause();
    }
  }

  /** Skips previewed lines. */
  void skipLines(int lines) throws IOException {
    for (int i = 0; i < lines; i++) {
      in.readLine();
    }
  }

  /** Returns the length of the longest line so far. */
  long longestLineLength() {
    return longestLineLength;
  }

  /** Returns the character that was read last. */
  char lastCharacter() {
    return lastCharacter;
  }

  @Override
  public int read(char[] buffer, int start, int length) throws IOException {
    int count = in.read(buffer, start, length);
    for (int i = start; i < start + count; i++) {
      lineLength = buffer[i] == '\n' || buffer[i] == '\r' ? 0 : lineLength + 1;
      longestLineLength = Math.max(longestLineLength, lineLength);
    }
    if (count > 0) {
      lastCharacter = buffer[start + count - 1];
    }
    return count;
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
