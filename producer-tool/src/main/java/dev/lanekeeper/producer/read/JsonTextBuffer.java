package dev.lanekeeper.producer.read;

import dev.lanekeeper.ledger.JsonLimits;
import java.io.IOException;
import java.io.Reader;
import tools.jackson.core.JsonParser;
import tools.jackson.core.TokenStreamLocation;

/**
 * Buffers the text that a JSON parser reads. The buffer enforces the maximum record length, and
 * provides each object's original text for sending. Not thread-safe.
 */
final class JsonTextBuffer extends Reader {
  private final Reader source;
  private final StringBuilder text = new StringBuilder();
  private long recordOffset;
  private long recordLine = 1;

  JsonTextBuffer(Reader source) {
    this.source = source;
  }

  @Override
  public int read(char[] buffer, int offset, int length) throws IOException {
    if (text.length() > JsonLimits.MAX_RECORD_LENGTH) {
      throw new MalformedTextException(
          recordLine,
          "a record from here has more than "
              + JsonLimits.MAX_RECORD_LENGTH
              + " characters; shorten it");
    }
    int count = source.read(buffer, offset, length);
    if (count > 0) {
      text.append(buffer, offset, count);
    }
    return count;
  }

  /** Discards the text before the parser's current token, which begins a record. */
  void startRecord(JsonParser parser) {
    TokenStreamLocation start = parser.currentTokenLocation();
    text.delete(0, (int) (start.getCharOffset() - recordOffset));
    recordOffset = start.getCharOffset();
    recordLine = start.getLineNr();
  }

  /** Moves the parser to the end of the current record, and returns the record's text. */
  String readRecord(JsonParser parser) {
    parser.skipChildren();
    return text.substring(0, (int) (parser.currentLocation().getCharOffset() - recordOffset));
  }

  @Override
  public void close() throws IOException {
    source.close();
  }
}
