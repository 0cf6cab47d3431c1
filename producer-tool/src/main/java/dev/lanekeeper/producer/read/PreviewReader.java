package dev.lanekeeper.producer.read;

import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A reader whose first lines can be previewed and skipped. Not thread-safe. */
final class PreviewReader extends Reader {
  private static final int MAX_PREVIEW_LENGTH = 1024 * 1024;

  private final Reader in;
  private char[] head = new char[16 * 1024];
  private int position;
  private int limit;
  private long lineLength;
  private long longestLineLength;
  private char lastCharacter;
  private @Nullable MalformedTextException decodingFailure;

  PreviewReader(Reader in) {
    this.in = in;
  }

  /**
   * Returns the first lines without their terminators. Stops early at the end of the text or at a
   * decoding error, which a later read reports.
   */
  List<String> previewLines(int maxLines) throws IOException {
    List<String> lines = new ArrayList<>();
    int start = position;
    while (lines.size() < maxLines && start >= 0) {
      int end = endOfLine(start);
      if (end > start || end < limit) {
        lines.add(new String(head, start, end - start));
      }
      start = end < limit ? startOfNextLine(end) : -1;
    }
    return lines;
  }

  /** Returns the error that ended the preview of the first lines, if any. */
  Optional<MalformedTextException> decodingFailure() {
    return Optional.ofNullable(decodingFailure);
  }

  /** Returns the length of the longest line so far, not counting previewed text. */
  long longestLineLength() {
    return longestLineLength;
  }

  /** Returns the character that was read last. */
  char lastCharacter() {
    return lastCharacter;
  }

  /** Skips previewed lines. */
  void skipLines(int lines) throws IOException {
    for (int i = 0; i < lines; i++) {
      position = startOfNextLine(endOfLine(position));
    }
  }

  private int endOfLine(int start) throws IOException {
    int end = start;
    while ((end < limit || fill()) && head[end] != '\n' && head[end] != '\r') {
      end++;
    }
    return end;
  }

  private int startOfNextLine(int end) throws IOException {
    boolean isCrLf = head[end] == '\r' && (end + 1 < limit || fill()) && head[end + 1] == '\n';
    return end + (isCrLf ? 2 : 1);
  }

  private boolean fill() throws IOException {
    if (head.length - limit < 2) { // A surrogate pair needs room for two chars.
      if (head.length == MAX_PREVIEW_LENGTH) {
        return false;
      }
      head = Arrays.copyOf(head, 2 * head.length);
    }
    try {
      int read = in.read(head, limit, head.length - limit);
      limit += Math.max(0, read);
      return read > 0;
    } catch (MalformedTextException failure) {
      decodingFailure = failure; // The next read throws this exception again.
      return false;
    }
  }

  @Override
  public int read(char[] buffer, int start, int length) throws IOException {
    int count = readPreviewOrRest(buffer, start, length);
    if (count > 0) {
      lastCharacter = buffer[start + count - 1];
    }
    return count;
  }

  private int readPreviewOrRest(char[] buffer, int start, int length) throws IOException {
    if (position == limit) {
      int count = in.read(buffer, start, length);
      for (int i = start; i < start + count; i++) {
        lineLength = buffer[i] == '\n' || buffer[i] == '\r' ? 0 : lineLength + 1;
        longestLineLength = Math.max(longestLineLength, lineLength);
      }
      return count;
    }
    int copied = Math.min(length, limit - position);
    System.arraycopy(head, position, buffer, start, copied);
    position += copied;
    return copied;
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
