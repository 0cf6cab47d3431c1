package dev.lanekeeper.program;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import java.nio.charset.Charset;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import picocli.CommandLine.TypeConversionException;

/**
 * Refuses arguments and file names that the locale cannot represent. In an ASCII-only locale, such
 * as that of a cron job, Java silently replaces other characters in arguments. Stateless.
 */
public final class FileNames {
  /** The advice to print if the locale cannot represent a name. */
  public static final String ADVICE = "start this program with LC_ALL=C.UTF-8";

  /** The encoding of arguments and file names, which Java takes from the locale. */
  private static final Charset ENCODING = Charset.forName(System.getProperty("sun.jnu.encoding"));

  private static final char REPLACEMENT_CHARACTER = '\uFFFD';

  private FileNames() {}

  /**
   * Throws if Java has replaced characters of an argument. It may be a secret, and is not shown.
   */
  static void requireIntact(String... arguments) {
    for (String argument : arguments) {
      if (argument.indexOf(REPLACEMENT_CHARACTER) >= 0) {
        requireRepresentable(argument, "an argument");
      }
    }
  }

  /**
   * Returns whether the locale cannot represent the name of the working directory. Java then
   * resolves relative paths against the wrong directory.
   */
  public static boolean isWorkingDirectoryLost() {
    return System.getProperty("user.dir", "").indexOf(REPLACEMENT_CHARACTER) >= 0;
  }

  /** Converts the value of an option to a path. */
  static Path convertOption(String name) {
    if (!name.startsWith("/") && !name.equals("-") && isWorkingDirectoryLost()) {
      throw new TypeConversionException(
          "'" + name + "' is in a directory whose name this locale cannot represent; " + ADVICE);
    }
    try {
      return parse(name);
    } catch (ProgramException refused) {
      throw new TypeConversionException(refused.getMessage());
    }
  }

  /**
   * Converts a file name to a path.
   *
   * @throws ProgramException if the locale cannot represent the name
   * @throws InvalidPathException if the name is invalid
   */
  public static Path parse(String name) {
    requireRepresentable(name, "the file name '" + name + "'");
    return Path.of(name);
  }

  /** Returns the path with a suffix appended to its file name. */
  public static Path withSuffix(Path file, String suffix) {
    return file.resolveSibling(parse(file.getFileName() + suffix));
  }

  private static void requireRepresentable(String text, String subject) {
    if (!ENCODING.newEncoder().canEncode(text)) {
      throw new ProgramException(
          ErrorCategory.CONFIGURATION,
          subject + " has characters that this locale cannot represent; " + ADVICE);
    }
  }
}
