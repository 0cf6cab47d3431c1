package dev.lanekeeper.worker.verify;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lanekeeper.api.Receipt;
import dev.lanekeeper.api.internal.TextFiles;
import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;

/**
 * Streams receipts from a file with one receipt per line. A receipt is the producer's record of one
 * sent message. Not thread-safe.
 */
public final class ReceiptsFile implements Closeable {
  private final Path path;
  private final BufferedReader in;
  private long line;

  private ReceiptsFile(Path path, BufferedReader in) {
    this.path = path;
    this.in = in;
  }

  /**
   * Opens a receipts file.
   *
   * @throws ProgramException if the file is unreadable or empty
   */
  public static ReceiptsFile open(Path path) {
    try {
      ReceiptsFile file = new ReceiptsFile(path, TextFiles.newReader(path));
      file.requireNotEmpty();
      return file;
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
    line++;
    try {
      return Optional.ofNullable(in.readLine()).map(text -> Receipt.read(text.getBytes(UTF_8)));
    } catch (IllegalArgumentException malformed) {
      throw invalidReceipt(String.valueOf(malformed.getMessage()));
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
    return failure instanceof CharacterCodingException
        ? new ProgramException(
            ErrorCategory.DATA,
            path
                + ": the file is not in UTF-8; name the file that 'producer-tool.jar replay"
                + " --receipts' wrote",
            failure)
        : new ProgramException(
            ErrorCategory.IO, path + ": " + TextFiles.describe(failure), failure);
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
