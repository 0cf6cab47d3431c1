package dev.lanekeeper.program;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import picocli.CommandLine.TypeConversionException;

/**
 * Supports UTF-8 arguments and file names in an ASCII-only locale, such as that of a cron job. In
 * such a locale, Java replaces non-ASCII characters in arguments, and rejects them in file names
 * that are not given as a URI. Stateless.
 */
public final class FileNames {
  /** The advice to print if the locale cannot represent a name. */
  public static final String ADVICE = "start this program with LC_ALL=C.UTF-8";

  private static final Path COMMAND_LINE = Path.of("/proc/self/cmdline");
  private static final char REPLACEMENT_CHARACTER = '\uFFFD';

  private FileNames() {}

  /** Recovers the arguments as they were typed, if the operating system provides them. */
  static String[] recoverArguments(String... arguments) {
    if (Arrays.stream(arguments)
        .noneMatch(argument -> argument.indexOf(REPLACEMENT_CHARACTER) >= 0)) {
      return arguments;
    }
    try {
      byte[] line = Files.readAllBytes(COMMAND_LINE);
      List<String> typed = last(arguments.length, new String(line, UTF_8));
      boolean same = last(arguments.length, new String(line, US_ASCII)).equals(List.of(arguments));
      return same ? typed.toArray(String[]::new) : arguments;
    } catch (IOException unavailable) {
      return arguments;
    }
  }

  private static List<String> last(int number, String commandLine) {
    List<String> all =
        Arrays.asList(commandLine.split("\0", -1)); // The last argument is also terminated by NUL.
    int end = all.size() - 1;
    return all.subList(Math.max(0, end - number), end);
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
    return parse(name);
  }

  /**
   * Converts a file name to a path.
   *
   * @throws InvalidPathException if the name is invalid
   */
  public static Path parse(String name) {
    try {
      return Path.of(name);
    } catch (InvalidPathException refused) {
      if (name.indexOf('\0') >= 0 || name.indexOf(REPLACEMENT_CHARACTER) >= 0) {
        throw refused;
      }
      String encoded = URLEncoder.encode(name, UTF_8).replace("+", "%20").replace("%2F", "/");
      Path workingDirectory = Path.of("").toAbsolutePath();
      return name.startsWith("/")
          ? Path.of(URI.create("file://" + encoded))
          : workingDirectory.relativize(Path.of(URI.create(workingDirectory.toUri() + encoded)));
    }
  }

  /** Returns the path with a suffix appended to its file name. */
  public static Path withSuffix(Path file, String suffix) {
    try {
      return file.resolveSibling(file.getFileName() + suffix);
    } catch (InvalidPathException refused) {
      return Path.of(URI.create(file.toUri() + suffix));
    }
  }
}
