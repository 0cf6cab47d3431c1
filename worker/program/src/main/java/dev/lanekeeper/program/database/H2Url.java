package dev.lanekeeper.program.database;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.program.FileNames;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses H2 URLs, and adds the settings that Lanekeeper's guarantees depend on.
 *
 * <p>{@code WRITE_DELAY=0}: by default H2 writes commits up to half a second late, so a killed
 * process could lose messages that it has already acknowledged (guarantee G3 in worker/design.md).
 * {@code MODE=PostgreSQL}: H2 then accepts PostgreSQL's {@code on conflict} clause. {@code
 * DB_CLOSE_ON_EXIT=FALSE}: the program closes the database itself, after its last transaction
 * (https://h2database.com/html/features.html).
 *
 * <p>The trace file is off unless the URL sets its level. It quotes failed statements, and H2
 * replaces a full one by a file that other users can read.
 */
final class H2Url {
  static final String PREFIX = "jdbc:h2:";

  private static final Pattern SERVER = Pattern.compile("^jdbc:h2:(?:tcp|ssl):");
  private static final String[] REQUIRED_SETTINGS = {
    "WRITE_DELAY=0", "MODE=PostgreSQL", "DB_CLOSE_ON_EXIT=FALSE"
  };

  private static final Pattern TRACE_LEVEL = Pattern.compile("(?i);TRACE_LEVEL_FILE=");
  private static final Pattern FILE_TRACE = Pattern.compile("(?i);TRACE_LEVEL_FILE=[123]");
  private static final Pattern IF_EXISTS = Pattern.compile("(?i);IFEXISTS=(?:TRUE|T|YES|Y|1)");

  private static final String EXTENSION = ".mv.db";

  private H2Url() {}

  /**
   * Returns the URL with the required settings.
   *
   * @throws ProgramException if the URL contradicts one of them
   */
  static String withRequiredSettings(String url) {
    if (url.startsWith("jdbc:h2:tcp:")) {
      return url; // The process that serves the database applies the required settings.
    }
    StringBuilder durable = new StringBuilder(url);
    for (String needed : REQUIRED_SETTINGS) {
      String name = needed.substring(0, needed.indexOf('=') + 1);
      int found = url.toUpperCase(Locale.ROOT).indexOf(";" + name);
      if (found < 0) {
        durable.append(';').append(needed);
      } else if (!url.substring(found + 1)
          .split(";", 2)[0]
          .toUpperCase(Locale.ROOT)
          .equals(needed.toUpperCase(Locale.ROOT))) {
        throw new ProgramException(
            ErrorCategory.CONFIGURATION,
            "--db: an H2 database needs " + needed + "; leave " + name + "... out of the URL");
      }
    }
    if (!TRACE_LEVEL.matcher(url).find()) {
      durable.append(";TRACE_LEVEL_FILE=0");
    }
    return durable.toString();
  }

  /** Returns whether the URL tells H2 to refuse a missing database. */
  static boolean forbidsCreation(String url) {
    return IF_EXISTS.matcher(url).find();
  }

  /** Returns the trace file of an embedded database, if the URL turns it on. */
  static Optional<Path> traceFile(String url) {
    return path(url)
        .filter(_ -> FILE_TRACE.matcher(url).find())
        .map(database -> FileNames.withSuffix(database, ".trace.db"));
  }

  /** Returns whether the URL points to an H2 server. */
  static boolean isServerUrl(String url) {
    return SERVER.matcher(url).find();
  }

  /** Returns the file in which an embedded database is kept; empty for other databases. */
  static Optional<Path> file(String url) {
    return path(url).map(database -> database.resolveSibling(database.getFileName() + EXTENSION));
  }

  /**
   * Returns the path of an embedded database without its extension, as H2 expects it; empty for
   * other databases.
   *
   * @throws ProgramException if the locale cannot represent the path, so that H2 would fail or
   *     create a database elsewhere
   */
  static Optional<Path> path(String url) {
    String rest = url.startsWith(PREFIX) ? url.substring(PREFIX.length()) : "tcp:";
    String path = rest.startsWith("file:") ? rest.substring("file:".length()) : rest;
    boolean otherKind = !rest.startsWith("file:") && rest.matches("[a-z]{2,}:.*");
    if (otherKind) {
      return Optional.empty();
    }
    String home = System.getProperty("user.home");
    String file = path.split(";", 2)[0].replaceFirst("^~", Matcher.quoteReplacement(home));
    try {
      Path database = Path.of(file);
      boolean lost = !database.isAbsolute() && FileNames.isWorkingDirectoryLost();
      if (!lost || Files.exists(Path.of(file + EXTENSION))) {
        return Optional.of(database.toAbsolutePath().normalize());
      }
      throw unrepresentablePath(file, null);
    } catch (InvalidPathException refused) {
      throw unrepresentablePath(file, refused);
    }
  }

  private static ProgramException unrepresentablePath(String file, @Nullable Exception refused) {
    return new ProgramException(
        ErrorCategory.CONFIGURATION,
        "the H2 database "
            + file
            + " cannot be opened, because this locale cannot represent its path; "
            + FileNames.ADVICE,
        refused);
  }
}
