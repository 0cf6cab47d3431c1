package dev.lanekeeper.producer.check;

import dev.lanekeeper.program.ProgramException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.function.Supplier;
import java.util.zip.CRC32C;

/**
 * Checksums of a file's blocks, recorded while the file is checked. Later reads verify them,
 * because the file may grow or be overwritten while it is sent. Takes four bytes per 64 KiB. Not
 * thread-safe.
 */
final class BlockChecksums {
  private int[] sums = new int[16];
  private int blocks;
  private long length;

  /** Wraps a stream to record its checksums. Must be used only once. */
  InputStream remembering(InputStream in) {
    return new BlockStream(in, new Remembering());
  }

  /**
   * Wraps a stream to verify its checksums and to end at the recorded length.
   *
   * @param changed supplies the exception for a block that differs
   */
  InputStream comparing(InputStream in, Supplier<ProgramException> changed) {
    return new BlockStream(in, new Comparing(changed));
  }

  private static int sum(byte[] block, int size) {
    CRC32C sum = new CRC32C();
    sum.update(block, 0, size);
    return (int) sum.getValue();
  }

  private final class Remembering implements BlockStream.Gate {
    @Override
    public int most() {
      return BlockStream.BLOCK;
    }

    @Override
    public void pass(byte[] block, int size) {
      if (size > 0) {
        sums = blocks == sums.length ? Arrays.copyOf(sums, 2 * blocks) : sums;
        sums[blocks++] = sum(block, size);
        length += size;
      }
    }
  }

  private final class Comparing implements BlockStream.Gate {
    private final Supplier<ProgramException> changed;
    private int next;
    private long left = length;

    Comparing(Supplier<ProgramException> changed) {
      this.changed = changed;
    }

    @Override
    public int most() {
      return (int) Math.min(BlockStream.BLOCK, left);
    }

    @Override
    public void pass(byte[] block, int size) {
      if (size < most() || sum(block, size) != sums[next]) {
        throw changed.get();
      }
      next++;
      left -= size;
    }
  }

  /** Reads whole blocks, and returns their bytes only after they have been inspected. */
  private static final class BlockStream extends InputStream {
    static final int BLOCK = 64 * 1024;

    private final InputStream in;
    private final Gate gate;
    private final byte[] block = new byte[BLOCK];
    private int next;
    private int end;

    BlockStream(InputStream in, Gate gate) {
      this.in = in;
      this.gate = gate;
    }

    /** Records or verifies each block. */
    interface Gate {
      /** Returns the maximum size of the next block, or 0 to end the stream. */
      int most();

      void pass(byte[] block, int size);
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
      int given = Math.min(size, end - next);
      System.arraycopy(block, next, buffer, start, given);
      next += given;
      return given;
    }

    private boolean fill() throws IOException {
      int most = gate.most();
      if (most == 0) {
        return false;
      }
      int size = in.readNBytes(block, 0, most);
      gate.pass(block, size);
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
