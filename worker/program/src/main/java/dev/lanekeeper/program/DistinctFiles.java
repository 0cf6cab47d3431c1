package dev.lanekeeper.program;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/** Checks that an output file does not overwrite an input or another output. Stateless. */
public final class DistinctFiles {
  private DistinctFiles() {}

  /**
   * Checks that two paths refer to different files, following links. Call this before opening
   * either for writing.
   *
   * @param writtenLabel names the output file in the error message, for example by its option
   * @param otherLabel describes the other file
   * @throws ProgramException if both are the same file
   */
  public static void require(Path written, String writtenLabel, Path other, String otherLabel) {
    if (isSameFile(written, other)) {
      throw new ProgramException(
          ErrorCategory.USAGE,
          String.format(
              Locale.ROOT,
              "%s %s is %s too, and would be overwritten; name another file",
              writtenLabel,
              written,
              otherLabel));
    }
  }

  /**
   * Checks that an output file is not in an input folder, where a later run would read it as input.
   *
   * @param writtenLabel names the output file in the error message, for example by its option
   * @param folderLabel describes the folder
   * @throws ProgramException if the file is the folder or is directly in it
   */
  public static void requireOutside(
      Path written, String writtenLabel, Path folder, String folderLabel) {
    Path parent = written.toAbsolutePath().normalize().getParent();
    if (isSameFile(written, folder) || (parent != null && isSameFile(parent, folder))) {
      throw new ProgramException(
          ErrorCategory.USAGE,
          String.format(
              Locale.ROOT,
              "%s %s is in %s %s, which is read completely; name a file elsewhere",
              writtenLabel,
              written,
              folderLabel,
              folder));
    }
  }

  private static boolean isSameFile(Path one, Path other) {
    try {
      if (Files.exists(one) && Files.exists(other)) {
        return Files.isSameFile(one, other);
      }
    } catch (IOException unknown) {
      // The files cannot be accessed, so compare their paths instead.
    }
    return realPath(one).equals(realPath(other));
  }

  /** Resolves links in the parent folder, because the file itself may not exist yet. */
  private static Path realPath(Path path) {
    Path absolute = path.toAbsolutePath().normalize();
    Path folder = absolute.getParent();
    Path name = absolute.getFileName();
    if (folder == null || name == null) {
      return absolute;
    }
    try {
      return folder.toRealPath().resolve(name);
    } catch (IOException noFolder) {
      return absolute;
    }
  }
}
