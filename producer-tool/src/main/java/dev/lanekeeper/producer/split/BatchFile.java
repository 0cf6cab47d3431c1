package dev.lanekeeper.producer.split;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.ledger.NumberFormat;
import dev.lanekeeper.producer.read.InputFormat;
import dev.lanekeeper.producer.read.LedgerFile;
import dev.lanekeeper.producer.read.ReadingRules;
import dev.lanekeeper.program.PrivateFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;

/**
 * A temporary file with the body of a message that contains a batch of ledger records, so that the
 * body can be checked and sent like any ledger file. The folder may be shared, so the file has a
 * random name and, where supported, owner-only permissions. It is deleted on close unless it is
 * kept for the user to correct. Not thread-safe.
 */
final class BatchFile implements AutoCloseable {
  private static final String PREFIX = "ledger-message-";

  private final Path path;
  private final Path keptPath;
  private final LedgerFile ledger;
  private boolean kept;

  private BatchFile(Path path, Path keptPath, LedgerFile ledger) {
    this.path = path;
    this.keptPath = keptPath;
    this.ledger = ledger;
  }

  /**
   * Writes the body to a new file in a folder.
   *
   * @throws ProgramException if the file cannot be written
   */
  static BatchFile write(Path folder, LedgerBatch batch, InputFormat format) {
    String suffix = "." + format.name().toLowerCase(Locale.ROOT);
    ReadingRules rules =
        new ReadingRules(StandardCharsets.UTF_8, Optional.of(format), NumberFormat.DOT);
    try {
      PrivateFiles.createFolders(folder);
      Path path = Files.createTempFile(folder, PREFIX, suffix);
      BatchFile file =
          new BatchFile(
              path,
              folder.resolve(PREFIX + batch.messageId() + suffix),
              new LedgerFile(path, Path.of(batch.toString()), rules));
      file.fill(batch.body());
      return file;
    } catch (IOException failure) {
      throw new ProgramException(
          ErrorCategory.IO,
          String.format(
              Locale.ROOT,
              "%s: the body of %s cannot be written into it: %s",
              folder,
              batch,
              failure.getMessage()),
          failure);
    }
  }

  private void fill(byte[] body) throws IOException {
    try {
      Files.write(path, body);
    } catch (IOException failure) {
      close();
      throw failure;
    }
  }

  LedgerFile ledger() {
    return ledger;
  }

  /**
   * Keeps the body in a file named after the message id, and returns its path. An existing file is
   * never overwritten, because it may contain corrections or belong to another user. If the
   * existing file has different content, the temporary file is kept instead.
   */
  Path keep() {
    try {
      Files.copy(path, keptPath); // Copies the mode too, and fails if the target exists.
      return keptPath;
    } catch (IOException exists) {
      kept = !keptFileMatches();
      return kept ? path : keptPath;
    }
  }

  private boolean keptFileMatches() {
    try {
      return Files.isRegularFile(keptPath, LinkOption.NOFOLLOW_LINKS)
          && Files.mismatch(path, keptPath) == -1;
    } catch (IOException _) {
      return false;
    }
  }

  @Override
  public void close() {
    if (!kept) {
      try {
        Files.deleteIfExists(path);
      } catch (IOException _) {
        path.toFile().deleteOnExit();
      }
    }
  }
}
