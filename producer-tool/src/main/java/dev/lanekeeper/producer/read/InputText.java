package dev.lanekeeper.producer.read;

import static org.apache.commons.io.ByteOrderMark.UTF_16BE;
import static org.apache.commons.io.ByteOrderMark.UTF_16LE;
import static org.apache.commons.io.ByteOrderMark.UTF_32BE;
import static org.apache.commons.io.ByteOrderMark.UTF_32LE;
import static org.apache.commons.io.ByteOrderMark.UTF_8;

import dev.lanekeeper.ledger.Position;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.Locale;
import java.util.Optional;
import org.apache.commons.io.input.BOMInputStream;
import org.apache.commons.io.input.ProxyReader;

/**
 * The text of an input file. Reading throws a {@link MalformedTextException} for an unsupported
 * format, and for bytes that the encoding does not have. The encoding is never guessed, because a
 * wrong one can silently change letters. Not thread-safe.
 */
final class InputText extends ProxyReader {
  private final Optional<String> unsupportedFormat;
  private final String encodingProblem;

  private InputText(Reader text, Optional<String> unsupportedFormat, String encodingProblem) {
    super(text);
    this.unsupportedFormat = unsupportedFormat;
    this.encodingProblem = encodingProblem;
  }

  /**
   * Decodes a stream. Closing the result closes the stream.
   *
   * @param declared the encoding of text without a byte order mark
   */
  static Reader of(InputStream in, Charset declared) throws IOException {
    BOMInputStream marked =
        BOMInputStream.builder()
            .setInputStream(in)
            .setByteOrderMarks(UTF_8, UTF_16LE, UTF_16BE, UTF_32LE, UTF_32BE)
            .get();
    Charset encoding = marked.hasBOM() ? Charset.forName(marked.getBOMCharsetName()) : declared;
    String problem =
        marked.hasBOM()
            ? "the file has the byte order mark of %1$s, but also bytes that are not %1$s; copy or export it again"
            : "the file is not in %s; save it as UTF-8, or name the encoding of all files with --encoding";
    BufferedInputStream bytes = new BufferedInputStream(marked);
    return new InputText(
        new InputStreamReader(bytes, encoding.newDecoder()),
        UnsupportedFormatDetector.problem(bytes, encoding),
        String.format(Locale.ROOT, problem, encoding));
  }

  @Override
  protected void beforeRead(int length) throws MalformedTextException {
    if (unsupportedFormat.isPresent()) {
      throw new MalformedTextException(1, unsupportedFormat.get());
    }
  }

  @Override
  protected void handleIOException(IOException failure) throws IOException {
    // The decoder reads ahead, so the line is unknown.
    throw failure instanceof CharacterCodingException
        ? new MalformedTextException(Position.WHOLE_FILE, encodingProblem)
        : failure;
  }
}
