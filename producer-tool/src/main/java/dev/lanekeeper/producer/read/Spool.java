package dev.lanekeeper.producer.read;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;

/**
 * A temporary copy of standard input, which must be read more than once. The file is unlinked when
 * it is opened, so no other process can change it, and it disappears even after a crash. It stays
 * open until the process exits. Not thread-safe.
 */
final class Spool implements Source {
  private final FileChannel file;
  private final FileState state;

  private Spool(FileChannel file, FileState state) {
    this.file = file;
    this.state = state;
  }

  /** Copies the whole stream to a temporary file. */
  static Spool of(InputStream input) throws IOException {
    Path path = Files.createTempFile("lanekeeper-ledger", ".spool");
    FileChannel file =
        FileChannel.open(
            path,
            StandardOpenOption.READ,
            StandardOpenOption.WRITE,
            StandardOpenOption.DELETE_ON_CLOSE);
    try {
      input.transferTo(Channels.newOutputStream(file));
      return new Spool(file, new FileState(file.size(), FileTime.fromMillis(0)));
    } catch (IOException | RuntimeException failure) {
      file.close();
      throw failure;
    }
  }

  @Override
  public InputStream open() {
    return new PositionalStream();
  }

  @Override
  public FileState state() {
    return state;
  }

  /** A stream with its own position, so that several can be open at once. */
  private final class PositionalStream extends InputStream {
    private long position;

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
    }

    @Override
    public int read(byte[] buffer, int start, int length) throws IOException {
      int read = file.read(ByteBuffer.wrap(buffer, start, length), position);
      position += Math.max(0, read);
      return read;
    }
  }
}
