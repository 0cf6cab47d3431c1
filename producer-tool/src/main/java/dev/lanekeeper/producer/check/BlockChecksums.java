package dev.lanekeeper.producer.check;

import dev.lanekeeper.common.ProgramException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.function.Supplier;
import java.util.zip.CRC32C;

/**
 * Checksums of a file's blocks, recorded while the file's records are validated. Later reads verify
 * them, because the file may grow or be overwritten while it is sent. Takes four bytes per 64 KiB.
 * Not thread-safe.
 */
final class BlockChecksums {
  private int[] checksums = new int[16];
  private int blocks;
  private long length;

  /** Wraps a stream to record its checksums. Must be used only once. */
  InputStream recording(InputStream in) {
    return new BlockStream(in, new Recorder());
  }

  /**
   * Wraps a stream to verify its checksums and to end at the recorded length.
   *
   * @param changed supplies the exception for a block that differs
   */
  InputStream verifying(InputStream in, Supplier<ProgramException> changed) {
    return new BlockStream(in, new Verifier(changed));
  }

  private static int checksum(byte[] block, int size) {
    CRC32C sum = new CRC32C();
    sum.update(block, 0, size);
    return (int) sum.getValue();
  }

  private final class Recorder implements BlockStream.Inspector {
    @Override
    public int maxBlockSize() {
      return BlockStream.BLOCK_SIZE;
    }

    @Override
    public void inspect(byte[] block, int size) {
      if (size > 0) {
        checksums = blocks == checksums.length ? Arrays.copyOf(checksums, 2 * blocks) : checksums;
        checksums[blocks++] = checksum(block, size);
        length += size;
      }
    }
  }

  private final class Verifier implements BlockStream.Inspector {
    private final Supplier<ProgramException> changed;
    private int next;
    private long remaining = length;

    Verifier(Supplier<ProgramException> changed) {
      this.changed = changed;
    }

    @Override
    public int maxBlockSize() {
      return (int) Math.min(BlockStream.BLOCK_SIZE, remaining);
    }

    @Override
    public void inspect(byte[] block, int size) {
      if (size < maxBlockSize() || checksum(block, size) != checksums[next]) {
        throw changed.get();
      }
      next++;
      remaining -= size;
    }
  }

  /**
   * Reads whole blocks, and returns a block's bytes only after its checksum has been recorded or
   * verified.
   */
  private static final class BlockStream extends InputStream {
    static final int BLOCK_SIZE = 64 * 1024;

    private final InputStream in;
    private final Inspector inspector;
    private final byte[] block = new byte[BLOCK_SIZE];
    private int next;
    private int end;

    BlockStream(InputStream in, Inspector inspector) {
      this.in = in;
      this.inspector = inspector;
    }

    /** Records or verifies the checksum of each block. */
    interface Inspector {
      /** Returns the maximum size of the next block, or 0 to end the stream. */
      int maxBlockSize();

      void inspect(byte[] block, int size);
    }

    @Override
    public int read() throws IOException {
      return next < end || fill() ? block[next++] & 0xFF : -1;
    }

    @Override
    public int read(byte[] buffer, int start, int size) throws IOException {
      if (size == 0) {
        return 0;
      }
      if (next == end && !fill()) {
        return -1;
      }
      int copied = Math.min(size, end - next);
      System.arraycopy(block, next, buffer, start, copied);
      next += copied;
      return copied;
    }

    private boolean fill() throws IOException {
      int maxSize = inspector.maxBlockSize();
      if (maxSize == 0) {
        return false;
      }
      int size = in.readNBytes(block, 0, maxSize);
      inspector.inspect(block, size);
      next = 0;
      end = size;
      return size > 0;
    }

    @Override
    public void close() throws IOException {
      in.close();
    }
  }
}
