package dev.lanekeeper.producer.journal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.program.PrivateFiles;
import dev.lanekeeper.program.ResultFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * A file that grows line by line. A line survives a process crash once {@link #append} returns, and
 * a power failure once {@link #sync} returns. Not thread-safe.
 */
final class AppendOnlyFile implements AutoCloseable {
  private static final int BUFFER_SIZE = 1 << 16;

  private final Path path;
  private final ResultFile file;

  private AppendOnlyFile(Path path, ResultFile file) {
    this.path = path;
    this.file = file;
  }

  /** Creates a file. An existing one keeps its content until the first line replaces it. */
  static AppendOnlyFile create(Path path) {
    try {
      return new AppendOnlyFile(path, ResultFile.replacing(path));
    } catch (IOException failure) {
      throw unwritable(path, failure);
    }
  }

  /** Opens a file for appending, and removes an incomplete last line left by a crash. */
  static AppendOnlyFile resume(Path path) {
    try (FileChannel channel =
        PrivateFiles.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      channel.truncate(endOfLastLine(channel));
      return new AppendOnlyFile(path, ResultFile.continuing(path));
    } catch (IOException failure) {
      throw unwritable(path, failure);
    }
  }

  /** Returns the number of complete lines, or 0 if the file does not exist. */
  static long countLines(Path path) {
    if (!Files.isRegularFile(path)) {
      return 0;
    }
    try (InputStream in = Files.newInputStream(path)) {
      byte[] buffer = new byte[BUFFER_SIZE];
      long lines = 0;
      for (int size = in.read(buffer); size >= 0; size = in.read(buffer)) {
        for (int i = 0; i < size; i++) {
          lines += buffer[i] == '\n' ? 1 : 0;
        }
      }
      return lines;
    } catch (IOException failure) {
      throw new ProgramException(ErrorCategory.IO, path + ": cannot be read: " + failure, failure);
    }
  }

  private static long endOfLastLine(FileChannel channel) throws IOException {
    ByteBuffer one = ByteBuffer.allocate(1);
    for (long end = channel.size(); end > 0; end--) {
      channel.read(one.clear(), end - 1);
      if (one.get(0) == '\n') {
        return end;
      }
    }
    return 0;
  }

  void append(String line) {
    append(line.getBytes(UTF_8));
  }

  void append(byte[] line) {
    try {
      file.append(line);
    } catch (IOException failure) {
      throw unwritable(path, failure);
    }
  }

  void discardEarlierContent() {
    try {
      file.discardEarlierContent();
    } catch (IOException failure) {
      throw unwritable(path, failure);
    }
  }

  void sync() {
    try {
      file.sync();
    } catch (IOException failure) {
      throw unwritable(path, failure);
    }
  }

  @Override
  public void close() {
    try {
      file.close();
    } catch (IOException failure) {
      throw unwritable(path, failure);
    }
  }

  static ProgramException unwritable(Path path, IOException failure) {
    return new ProgramException(
        ErrorCategory.IO,
        path
            + ": cannot be written ("
            + failure
            + "); free disk space, or name a file in a writable folder with --checkpoint or"
            + " --receipts",
        failure);
  }
}
