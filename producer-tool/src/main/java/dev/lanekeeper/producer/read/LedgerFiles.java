package dev.lanekeeper.producer.read;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Finds the files for the paths on the command line. Stateless. */
public final class LedgerFiles {
  private static final Path STANDARD_INPUT = Path.of("-");

  private LedgerFiles() {}

  /**
   * Resolves paths to files. A folder expands to its entries that may contain data (see {@link
   * FolderEntries#looksLikeData}), sorted by name. For {@code -}, standard input is first copied to
   * a temporary file, because every file is read twice.
   *
   * @throws ProgramException if a folder contains no data, or reading fails
   */
  public static List<LedgerFile> of(List<Path> paths, ReadingRules rules, InputStream input) {
    List<LedgerFile> files = new ArrayList<>();
    for (Path path : paths) {
      if (path.equals(STANDARD_INPUT)) {
        files.add(spoolStandardInput(rules, input));
      } else if (Files.isDirectory(path)) {
        files.addAll(inFolder(path, rules));
      } else {
        files.add(new LedgerFile(path, rules));
      }
    }
    return files;
  }

  private static List<LedgerFile> inFolder(Path folder, ReadingRules rules) {
    try (Stream<Path> content = Files.list(folder)) {
      List<LedgerFile> files =
          content
              .filter(FolderEntries::looksLikeData)
              .sorted(new NaturalPathComparator())
              .map(file -> LedgerFile.inFolder(file, rules))
              .toList();
      if (files.isEmpty()) {
        throw new ProgramException(
            ErrorCategory.DATA,
            folder + ": no ledger file in this folder; name them .csv or .jsonl");
      }
      return files;
    } catch (IOException failure) {
      throw new ProgramException(
          ErrorCategory.IO, folder + ": cannot be read: " + failure.getMessage(), failure);
    }
  }

  private static LedgerFile spoolStandardInput(ReadingRules rules, InputStream input) {
    if (rules.format().isEmpty()) {
      throw new ProgramException(
          ErrorCategory.USAGE, "-: the format of standard input is unknown; add --input-format");
    }
    try {
      return LedgerFile.ofStandardInput(Spool.of(input), rules);
    } catch (IOException failure) {
      throw new ProgramException(
          ErrorCategory.IO,
          "cannot store standard input in "
              + System.getProperty("java.io.tmpdir")
              + ": "
              + failure.getMessage()
              + "; free disk space there, or name another folder with java"
              + " -Djava.io.tmpdir=FOLDER",
          failure);
    }
  }
}
