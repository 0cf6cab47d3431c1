package dev.lanekeeper.producer.read;

import java.io.IOException;
import java.io.InputStream;
import java.util.zip.CRC32;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;
import java.util.zip.ZipException;

/**
 * Decompresses all members of a gzip file (RFC 1952). Unlike the JDK's stream, which silently
 * ignores invalid bytes after a complete member, this stream refuses them. Not thread-safe.
 */
final class StrictGzipStream extends InputStream {
  private static final int BUFFER_SIZE = 64 * 1024;
  private static final int DEFLATE = 8;
  private static final int HEADER_CRC = 2;
  private static final int EXTRA = 4;
  private static final int NAME = 8;
  private static final int COMMENT = 16;
  private static final int RESERVED = 0xE0;

  private final InputStream in;
  private final Inflater inflater = new Inflater(true);
  private final CRC32 checksum = new CRC32();
  private final byte[] compressed = new byte[BUFFER_SIZE];
  private int next;
  private int end;
  private long bufferOffset;
  private boolean inMember;

  StrictGzipStream(InputStream in) {
    this.in = in;
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
  }

  @Override
  public int read(byte[] buffer, int start, int length) throws IOException {
    if (length == 0) {
      return 0;
    }
    while (inMember || readHeader()) {
      int inflated = inflate(buffer, start, length);
      if (inflated > 0) {
        checksum.update(buffer, start, inflated);
        return inflated;
      }
      if (inflater.finished()) {
        readTrailer();
      } else if (inflater.needsDictionary()) {
        throw new ZipException("it needs a dictionary");
      } else {
        next = end;
        require(fill());
        inflater.setInput(compressed, next, end - next);
      }
    }
    return -1;
  }

  private int inflate(byte[] buffer, int start, int length) throws ZipException {
    try {
      return inflater.inflate(buffer, start, length);
    } catch (DataFormatException malformed) {
      throw new ZipException("its data is malformed (" + malformed.getMessage() + ")");
    }
  }

  /** Reads the header of the next member. Returns false at the end of the file. */
  private boolean readHeader() throws IOException {
    if (next == end && !fill()) {
      return false;
    }
    long memberOffset = bufferOffset + next + 1;
    boolean valid = readByte() == 0x1F;
    valid = valid && readByte() == 0x8B;
    valid = valid && readByte() == DEFLATE;
    int flags = valid ? readByte() : RESERVED;
    if ((flags & RESERVED) != 0) {
      throw new ZipException("no gzip member begins at byte " + memberOffset);
    }
    skipBytes(6); // The header fields for time, extra flags and operating system.
    if ((flags & EXTRA) != 0) {
      skipBytes(readLittleEndian(2));
    }
    skipText((flags & NAME) != 0);
    skipText((flags & COMMENT) != 0);
    skipBytes((flags & HEADER_CRC) != 0 ? 2 : 0);
    inflater.reset();
    inflater.setInput(compressed, next, end - next);
    checksum.reset();
    inMember = true;
    return true;
  }

  private void readTrailer() throws IOException {
    next = end - inflater.getRemaining();
    if (readLittleEndian(4) != checksum.getValue()) {
      throw new ZipException("its checksum is wrong");
    }
    if (readLittleEndian(4) != (inflater.getBytesWritten() & 0xFFFF_FFFFL)) {
      throw new ZipException("its length is wrong");
    }
    inMember = false;
  }

  private void skipBytes(long bytes) throws IOException {
    for (long i = 0; i < bytes; i++) {
      readByte();
    }
  }

  private void skipText(boolean present) throws IOException {
    boolean more = present;
    while (more) {
      more = readByte() != 0;
    }
  }

  private long readLittleEndian(int bytes) throws IOException {
    long number = 0;
    for (int i = 0; i < bytes; i++) {
      number |= (long) readByte() << (8 * i);
    }
    return number;
  }

  private int readByte() throws IOException {
    require(next < end || fill());
    return compressed[next++] & 0xFF;
  }

  private static void require(boolean more) throws ZipException {
    if (!more) {
      throw new ZipException("it ends too early");
    }
  }

  private boolean fill() throws IOException {
    bufferOffset += end;
    next = 0;
    end = Math.max(0, in.read(compressed, 0, compressed.length));
    return end > 0;
  }

  @Override
  public void close() throws IOException {
    inflater.end();
    in.close();
  }
}
