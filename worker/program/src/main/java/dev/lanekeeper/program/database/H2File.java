package dev.lanekeeper.program.database;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.lanekeeper.common.Causes;
import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.jdbc.SqlFailures;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jdbi.v3.core.Jdbi;

/**
 * Detects truncated H2 files. H2 opens such a file as a new database or at an earlier commit, and
 * the worker would then apply the messages of the lost inbox rows again. H2 2.3 opens files of 0
 * and 8192 bytes as empty.
 *
 * <p>A file that was not closed cleanly does not record its length. It is rejected if no table is
 * left, but the loss of only some commits cannot be detected.
 */
final class H2File {
  /** The size in bytes of a block, and of each of the two copies of the header. */
  private static final int BLOCK_SIZE = 4096;

  /**
   * Matches the number of the last block in the file's header. The number is reliable only if the
   * file was closed cleanly.
   */
  private static final Pattern LAST_BLOCK = Pattern.compile(",block:([0-9a-f]{1,15}),.*clean:1,");

  private static final String COUNT_TABLES =
      """
      select count(*)
        from information_schema.tables
       where table_type = 'BASE TABLE'
         and table_schema = current_schema
         and table_name <> 'lanekeeper_schema_history'
      """;

  private H2File() {}

  /**
   * Checks that a file is not empty and is as long as its header says. Does not modify it.
   *
   * @throws ProgramException if the file is truncated
   */
  static void requireNotTruncated(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      long length = Files.size(file);
      String header = new String(in.readNBytes(BLOCK_SIZE), ISO_8859_1);
      Matcher lastBlock = LAST_BLOCK.matcher(header);
      boolean truncated =
          lastBlock.find() && Long.parseLong(lastBlock.group(1), 16) * BLOCK_SIZE >= length;
      if (length <= 2 * BLOCK_SIZE || truncated) {
        throw damaged(file, "it was cut off at " + length + " bytes");
      }
    } catch (IOException failure) {
      throw new ProgramException(ErrorCategory.IO, "cannot read " + file, failure);
    }
  }

  /**
   * Checks that an existing database has at least one table.
   *
   * @throws ProgramException if it has none
   */
  static void requireTables(Path file, Jdbi jdbi) {
    int tables =
        jdbi.withHandle(handle -> handle.createQuery(COUNT_TABLES).mapTo(Integer.class).one());
    if (tables == 0) {
      throw damaged(file, "it has no tables any more");
    }
  }

  /** Returns the error for a file that H2 has closed after the given failure. */
  static ProgramException unwritable(String file, Throwable failure) {
    List<Throwable> causes = Causes.of(failure);
    return new ProgramException(
        ErrorCategory.IO,
        "the H2 database "
            + file
            + " cannot be written ("
            + SqlFailures.firstLine(causes.getLast().getMessage())
            + "); check the free space of its disk, and start again",
        failure);
  }

  private static ProgramException damaged(Path file, String reason) {
    return new ProgramException(
        ErrorCategory.IO,
        String.format(
            Locale.ROOT,
            "the H2 database %s is damaged: %s; restore it from a backup. No tables were created,"
                + " because with an empty database every message would be applied again. Delete"
                + " it only if it never contained data",
            file,
            reason));
  }
}
