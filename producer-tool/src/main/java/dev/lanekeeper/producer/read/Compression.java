package dev.lanekeeper.producer.read;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.zip.ZipException;
import org.apache.commons.compress.compressors.gzip.GzipCompressorInputStream;
import org.apache.commons.io.input.ProxyInputStream;
import org.apache.commons.io.input.TaggedInputStream;

/**
 * Decompresses all members of a gzip file (RFC 1952). The JDK's stream is no alternative: it
 * silently accepts a file that is cut within the header of a later member. Stateless.
 */
final class Compression {
  private static final int MAGIC_BYTES = 2;

  private Compression() {}

  /**
   * Decompresses a stream if it begins with the gzip magic number, which plain text never does.
   * This method and the result throw a {@link ZipException} if the data is damaged.
   */
  static InputStream decompress(InputStream raw) throws IOException {
    InputStream in = new BufferedInputStream(raw);
    in.mark(MAGIC_BYTES);
    byte[] head = in.readNBytes(MAGIC_BYTES);
    in.reset();
    return GzipCompressorInputStream.matches(head, head.length)
        ? gunzip(new TaggedInputStream(in))
        : in;
  }

  private static InputStream gunzip(TaggedInputStream source) throws IOException {
    try {
      return new ProxyInputStream(
          GzipCompressorInputStream.builder()
              .setInputStream(source)
              .setDecompressConcatenated(true)
              .get()) {
        @Override
        protected void handleIOException(IOException failure) throws IOException {
          throw classify(failure, source);
        }
      };
    } catch (IOException failure) {
      throw classify(failure, source);
    }
  }

  /** Separates damaged data from a failure of the disk. The library has one type for both. */
  private static IOException classify(IOException failure, TaggedInputStream source) {
    if (source.isCauseOf(failure)) {
      return failure;
    }
    return new ZipException(
        failure instanceof EOFException
            ? "it ends too early"
            : String.valueOf(failure.getMessage()).replaceFirst("\\.$", ""));
  }
}
