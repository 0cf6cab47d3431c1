package dev.lanekeeper.worker.verify;

import dev.lanekeeper.api.Receipt;
import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;

/**
 * Streams receipts from a file with one receipt per line. A receipt is the producer's record of one
 * sent message. Not thread-safe.
 */
public final class ReceiptsFile implements Closeable {
  private static final int BUFFER_SIZE = 1 << 16;
  private static final int MAX_LINE_BYTES = 1 << 16;

  private final Path path;
  private final InputStream in;
  private long line;

  private ReceiptsFile(Path path, InputStream in) {
    this.path = path;
    this.in = new BufferedInputStream(in, BUFFER_SIZE);
  }

  /**
   * Opens a receipts file.
   *
   * @throws ProgramException if the file is unreadable or empty
   */
  public static ReceiptsFile open(Path path) {
    try {
      ReceiptsFile file = new ReceiptsFile(path, Files.newInputStream(path));
      file.requireNotEmpty();
      return file;
    } catch (NoSuchFileException missing) {
      throw new ProgramException(ErrorCategory.IO, path + ": there is no such file", missing);
    } catch (IOException failure) {
      throw unreadable(path, failure);
    }
  }

  /** Rejects an empty file, which would pass verification trivially. */
  private void requireNotEmpty() throws IOException {
    in.mark(1);
    if (in.read() < 0) {
      in.close();
      throw new ProgramException(
          ErrorCategory.DATA,
          path
              + ": the file contains no receipts; name the file that 'producer-tool.jar replay"
              + " --receipts' wrote");
    }
    in.reset();
  }

  /**
   * Returns the next receipt, or empty at the end of the file.
   *
   * @throws ProgramException if the line is not a valid receipt
   */
  public Optional<Receipt> next() {
    Optional<byte[]> bytes = nextLine();
    try {
      return bytes.map(Receipt::read);
    } catch (IllegalArgumentException malformed) {
      throw invalidReceipt(String.valueOf(malformed.getMessage()));
    }
  }

  private Optional<byte[]> nextLine() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(512);
    line++;
    try {
      int read = in.read();
      while (read >= 0 && read != '\n') {
        bytes.write(read);
        if (bytes.size() > MAX_LINE_BYTES) {
          throw invalidReceipt(String.format(Locale.ROOT, "more than %d bytes", MAX_LINE_BYTES));
        }
        read = in.read();
      }
      return read < 0 && bytes.size() == 0 ? Optional.empty() : Optional.of(bytes.toByteArray());
    } catch (IOException failure) {
      throw unreadable(path, failure);
    }
  }

  private ProgramException invalidReceipt(String problem) {
    return new ProgramException(
        ErrorCategory.DATA,
        String.format(
            Locale.ROOT,
            "%s: line %d is not a receipt (%s); name a complete file of 'producer-tool.jar replay"
                + " --receipts'",
            path,
            line,
            problem));
  }

  private static ProgramException unreadable(Path path, IOException failure) {
    return new ProgramException(
        ErrorCategory.IO, path + ": cannot be read: " + failure.getMessage(), failure);
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
