package dev.lanekeeper.program.database;

import static java.util.Objects.requireNonNull;

import dev.lanekeeper.common.Causes;
import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.program.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.util.function.Supplier;
import org.h2.api.ErrorCode;

/**
 * Creates the files of an embedded database before H2 does, because H2 has no setting for their
 * mode. H2 opens an empty file as a new database. It locks that file itself, and needs no lock
 * file. Stateless.
 */
final class H2Creation {
  private H2Creation() {}

  /**
   * Creates the missing files for their owner only, and then connects.
   *
   * @param file the file of the database that the URL names
   * @throws ProgramException if a file cannot be created
   */
  static Database open(String url, Path file, Supplier<Database> connect) {
    boolean isNew = !Files.exists(file);
    if (isNew && H2Url.forbidsCreation(url)) {
      return connect.get();
    }
    H2Url.traceFile(url).ifPresent(H2Creation::createIfMissing);
    createIfMissing(file);
    try {
      return connect.get();
    } catch (RuntimeException failure) {
      if (isNew && !isOpenElsewhere(failure)) {
        deleteIfEmpty(file, failure);
      }
      throw failure;
    }
  }

  /** Opens no existing file, because closing it would release this process's lock on it. */
  private static void createIfMissing(Path file) {
    if (Files.exists(file)) {
      return;
    }
    try {
      PrivateFiles.createFolders(requireNonNull(file.getParent()));
      PrivateFiles.open(file, StandardOpenOption.WRITE).close();
    } catch (IOException failure) {
      throw new ProgramException(
          ErrorCategory.IO,
          "cannot create " + file + " (" + failure + "); name a writable folder in --db",
          failure);
    }
  }

  private static boolean isOpenElsewhere(RuntimeException failure) {
    return Causes.of(failure).stream()
        .anyMatch(cause ->
            cause instanceof SQLException refusal
                && refusal.getErrorCode() == ErrorCode.DATABASE_ALREADY_OPEN_1);
  }

  /** Deletes a file that H2 has not used, which the next start would refuse as truncated. */
  private static void deleteIfEmpty(Path file, RuntimeException failure) {
    try {
      if (Files.size(file) == 0) {
        Files.delete(file);
      }
    } catch (IOException undeleted) {
      failure.addSuppressed(undeleted);
    }
  }
}
