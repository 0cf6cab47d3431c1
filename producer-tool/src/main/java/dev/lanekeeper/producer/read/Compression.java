package dev.lanekeeper.producer.read;

import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;

/**
 * Decompresses a stream if it begins with the gzip magic number (RFC 1952). Plain text never begins
 * with these bytes.
 */
final class Compression {
  private Compression() {}

  static InputStream decompress(InputStream in) throws IOException {
    PushbackInputStream stream = new PushbackInputStream(in, 2);
    try {
      byte[] head = stream.readNBytes(2);
      stream.unread(head);
      boolean compressed = head.length == 2 && (head[0] & 0xFF) == 0x1F && (head[1] & 0xFF) == 0x8B;
      return compressed ? new StrictGzipStream(stream) : stream;
    } catch (IOException failure) {
      in.close();
      throw failure;
    }
  }
}
