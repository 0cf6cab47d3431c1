package dev.lanekeeper.producer.read;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.CodingErrorAction;
import java.util.Locale;
import java.util.Optional;

/**
 * Decodes text, and reports malformed bytes with their position instead of replacing them. A byte
 * order mark overrides the default of UTF-8 and is skipped. Not thread-safe.
 */
final class StrictReader extends Reader {
  private static final int BUFFER_SIZE = 64 * 1024;

  private final InputStream in;
  private final Charset encoding;
  private final CharsetDecoder decoder;
  private final ByteBuffer bytes;
  private Optional<String> refusal = Optional.empty();
  private long line = 1;
  private long offset;
  private boolean ended;
  private boolean flushed;

  private StrictReader(InputStream in, Charset encoding, ByteBuffer bytes, int mark) {
    this.in = in;
    this.encoding = encoding;
    this.bytes = bytes;
    this.offset = mark;
    this.decoder =
        encoding
            .newDecoder()
            .onMalformedInput(CodingErrorAction.REPORT)
            .onUnmappableCharacter(CodingErrorAction.REPORT);
  }

  /**
   * Creates a reader that takes ownership of a stream.
   *
   * @param declared the encoding of text without a byte order mark
   */
  static StrictReader of(InputStream in, Charset declared) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(BUFFER_SIZE);
    try {
      bytes.limit(in.readNBytes(bytes.array(), 0, BUFFER_SIZE));
    } catch (IOException | RuntimeException failure) {
      in.close();
      throw failure;
    }
    Optional<ByteOrderMark> mark =
        ByteOrderMark.of(bytes)
            .filter(found -> declared.equals(UTF_8) || declared.equals(found.encoding()));
    int length = mark.map(ByteOrderMark::length).orElse(0);
    StrictReader reader =
        new StrictReader(
            in, mark.map(ByteOrderMark::encoding).orElse(declared), bytes.position(length), length);
    reader.refusal =
        UnsupportedFormatDetector.problem(bytes.array(), bytes.limit())
            .or(
                () ->
                    mark.isEmpty() && declared.equals(UTF_8)
                        ? detectUtf16(bytes)
                        : Optional.empty());
    return reader;
  }

  /**
   * Detects UTF-16 without a byte order mark, which would otherwise be accepted as UTF-8 with many
   * NUL characters.
   */
  private static Optional<String> detectUtf16(ByteBuffer bytes) {
    if (bytes.limit() < 4 || (bytes.get(0) == 0) == (bytes.get(1) == 0)) {
      return Optional.empty();
    }
    boolean littleEndian = bytes.get(1) == 0;
    return (bytes.get(2) == 0) == (bytes.get(0) == 0) && (bytes.get(3) == 0) == littleEndian
        ? Optional.of(
            String.format(
                Locale.ROOT,
                "byte %d is zero, as in UTF-16 without a byte order mark; add --encoding %s",
                littleEndian ? 2 : 1,
                littleEndian ? "UTF-16LE" : "UTF-16BE"))
        : Optional.empty();
  }

  @Override
  public int read(char[] buffer, int start, int length) throws IOException {
    CharBuffer characters = CharBuffer.wrap(buffer, start, length);
    int begin = characters.position();
    if (flushed) {
      return -1;
    }
    if (refusal.isPresent()) {
      throw new MalformedTextException(1, refusal.get());
    }
    while (characters.position() == begin) {
      int before = bytes.position();
      CoderResult result = decoder.decode(bytes, characters, ended);
      offset += bytes.position() - before;
      countLines(buffer, start, characters.position() - begin);
      if (result.isError()) {
        if (characters.position() > begin) {
          break; // Return the valid text first. The next call reports the error.
        }
        throw malformed();
      }
      if (characters.position() == begin) {
        if (ended) {
          return flush(characters, begin);
        }
        if (result.isOverflow()) {
          throw new IOException("the caller's buffer is too small for one character");
        }
        fill();
      }
    }
    return characters.position() - begin;
  }

  /** Flushes the decoder, which may hold back characters until the input ends. */
  private int flush(CharBuffer characters, int begin) {
    if (!flushed) {
      decoder.flush(characters);
      flushed = true;
    }
    return characters.position() > begin ? characters.position() - begin : -1;
  }

  private void fill() throws IOException {
    bytes.compact();
    int read = in.read(bytes.array(), bytes.arrayOffset() + bytes.position(), bytes.remaining());
    if (read < 0) {
      ended = true;
    } else {
      bytes.position(bytes.position() + read);
    }
    bytes.flip();
  }

  private void countLines(char[] buffer, int start, int length) {
    for (int i = start; i < start + length; i++) {
      if (buffer[i] == '\n') {
        line++;
      }
    }
  }

  private MalformedTextException malformed() {
    return new MalformedTextException(
        line,
        String.format(
            Locale.ROOT,
            encoding.equals(UTF_8)
                ? "byte %d is not UTF-8; add --encoding %s, which it probably is, or save the file as UTF-8"
                : "byte %d is not %s; save the file as UTF-8, or name its encoding with --encoding",
            offset + 1,
            encoding.equals(UTF_8) ? ProbableEncoding.of(bytes) : encoding));
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
