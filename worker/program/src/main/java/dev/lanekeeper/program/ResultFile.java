package dev.lanekeeper.program;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * An output file that keeps its earlier content until there is something to replace it with. It is
 * opened at once, so that a command fails before its work if the file cannot be written. It is
 * written in place, which preserves links and permissions, and works for pipes. A new file is for
 * its owner only. Not thread-safe.
 */
public final class ResultFile implements Closeable {
  private final FileChannel channel;
  private boolean hasEarlierContent;

  private ResultFile(Path path, boolean replaces) throws IOException {
    this.hasEarlierContent = replaces && Files.isRegularFile(path);
    this.channel =
        PrivateFiles.open(path, replaces ? StandardOpenOption.WRITE : StandardOpenOption.APPEND);
  }

  /** Opens or creates a file whose content the first line replaces. */
  public static ResultFile replacing(Path path) throws IOException {
    return new ResultFile(path, true);
  }

  /** Opens or creates a file whose content belongs to the same result. */
  public static ResultFile continuing(Path path) throws IOException {
    return new ResultFile(path, false);
  }

  /** Writes a line and its line end, without buffering. */
  public void append(byte[] line) throws IOException {
    discardEarlierContent();
    ByteBuffer bytes = ByteBuffer.allocate(line.length + 1).put(line).put((byte) '\n').flip();
    while (bytes.hasRemaining()) {
      channel.write(bytes);
    }
  }

  /** Empties the file unless a line has been written. Call this if no lines are a result too. */
  public void discardEarlierContent() throws IOException {
    if (hasEarlierContent) {
      channel.truncate(0);
      hasEarlierContent = false;
    }
  }

  /** Forces the lines to the disk. */
  public void sync() throws IOException {
    channel.force(false);
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
