package dev.lanekeeper.common.broker;

import com.github.luben.zstd.ZstdInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.HexFormat;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.InflaterInputStream;
import net.jpountz.lz4.LZ4FrameInputStream;
import org.apache.rocketmq.client.java.misc.Utilities;

/**
 * Measures compressed bodies, because RocketMQ's client decompresses them without a limit. A body
 * that the worker must not read stays compressed, and its message gets the property {@link #MARK}.
 * Stateless.
 */
public final class CompressedBodies {
  /**
   * The property whose value says why a body must not be read. It is stored with the message. Older
   * workers refuse a message with any value, so they never pass compressed bytes to a handler.
   */
  public static final String MARK = "lanekeeper-damaged";

  /** The body does not match its checksum, or cannot be decompressed. */
  public static final String DAMAGED = "true";

  /** The body exceeds the limit. */
  public static final String TOO_LARGE = "too-large";

  /** The body has used its attempts before it was decoded. */
  public static final String EXHAUSTS_HEAP = "exhausts-heap";

  /** A redrive has found that the stored body now fits. */
  public static final String RESTORED = "restored";

  private static final int BUFFER_BYTES = 8192;

  private CompressedBodies() {}

  /** Returns the mark that a compressed body needs, if any. Keeps none of its content in memory. */
  public static Optional<String> check(byte[] compressed, long maxBytes) {
    try (InputStream content = open(compressed)) {
      byte[] buffer = new byte[BUFFER_BYTES];
      long size = 0;
      for (int read = 0; read >= 0; read = content.read(buffer)) {
        size += read;
        if (size > maxBytes) {
          return Optional.of(TOO_LARGE);
        }
      }
      return Optional.empty();
    } catch (IOException | RuntimeException damaged) {
      return Optional.of(DAMAGED);
    }
  }

  /** Decompresses a body that has passed {@link #check}. */
  public static byte[] decompress(byte[] compressed) {
    try {
      return Utilities.decompressBytes(compressed);
    } catch (IOException damaged) {
      throw new UncheckedIOException(damaged);
    }
  }

  /**
   * Decompresses a stored body, unless an operator has replaced it with one that is not compressed.
   */
  public static byte[] contentOf(byte[] stored) {
    return check(stored, Long.MAX_VALUE).isEmpty() ? decompress(stored) : stored;
  }

  /** Compresses a body with gzip. */
  public static byte[] compress(byte[] body) {
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    try (OutputStream gzip = new GZIPOutputStream(compressed)) {
      gzip.write(body);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return compressed.toByteArray();
  }

  /** Recognizes the formats of the client by their first bytes. The client has their libraries. */
  private static InputStream open(byte[] compressed) throws IOException {
    InputStream bytes = new ByteArrayInputStream(compressed);
    String start = HexFormat.of().formatHex(compressed, 0, Math.min(compressed.length, 4));
    return switch (start) {
      case "04224d18" -> new LZ4FrameInputStream(bytes);
      case "28b52ffd" -> new ZstdInputStream(bytes);
      default ->
          start.startsWith("78") ? new InflaterInputStream(bytes) : new GZIPInputStream(bytes);
    };
  }
}
