package dev.lanekeeper.core.message;

import dev.lanekeeper.common.Causes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Shortens a stack trace to fit into an error column. Of each cause, it keeps the frame that threw
 * and the frames of the application. Stateless.
 */
final class StackTraceText {
  private static final int MAX_LENGTH = 3000;
  private static final int MAX_CAUSES = 5;
  private static final String CAUSE = "\ncaused by ";
  private static final String FRAME = "  at ";
  private static final String OMITTED = "  ...";

  /**
   * Matches the classes of the JDK, of database libraries and of the worker, except built-in
   * handlers.
   */
  private static final Pattern INFRASTRUCTURE =
      Pattern.compile(
          "(?:javax?|jdk|sun|org\\.(?:jdbi|postgresql|mariadb|h2)|com\\.(?:mysql|zaxxer)"
              + "|io\\.opentelemetry|dev\\.lanekeeper(?!\\.worker\\.handler\\.(?:ledger|http)))\\.");

  private StackTraceText() {}

  /** Returns the classes and frames of an exception and its causes, without their messages. */
  static String of(Throwable error) {
    List<Throwable> causes = Causes.of(error).stream().limit(MAX_CAUSES).toList();
    Set<StackTraceElement> seen = new HashSet<>();
    StringJoiner text = new StringJoiner(CAUSE);
    for (Throwable cause : causes) {
      text.add(shorten(lines(cause, seen), MAX_LENGTH / causes.size()));
    }
    return text.toString();
  }

  /** Returns whether code other than Lanekeeper's has created the exception. */
  static boolean isFromApplication(Throwable error) {
    return Stream.of(error.getStackTrace())
        .limit(1)
        .anyMatch(frame -> !frame.getClassName().startsWith("dev.lanekeeper."));
  }

  /** Returns the application's innermost line, such as {@code Shop.java:9}. */
  static Optional<String> applicationLine(Throwable error) {
    return Stream.of(error.getStackTrace())
        .filter(frame -> isApplication(frame.getClassName()))
        .findFirst()
        .filter(frame -> frame.getFileName() != null && frame.getLineNumber() > 0)
        .map(frame -> frame.getFileName() + ":" + frame.getLineNumber());
  }

  /**
   * Returns the exception's class and the handler's frame from a result of {@link #of}. That is the
   * innermost frame in the package of the outermost one, because other packages may be libraries.
   */
  static String origin(String trace) {
    for (String cause : trace.split(CAUSE, -1)) {
      List<String> frames =
          cause
              .lines()
              .filter(line -> line.startsWith(FRAME))
              .map(line -> line.substring(FRAME.length()))
              .filter(StackTraceText::isApplication)
              .toList();
      for (String frame : frames) {
        if (packageOf(frame).equals(packageOf(frames.getLast()))) {
          return exceptionClass(cause) + " at " + frame;
        }
      }
    }
    return exceptionClass(trace);
  }

  private static String exceptionClass(String trace) {
    return trace.lines().findFirst().orElse("");
  }

  private static String packageOf(String frame) {
    return frame.replaceFirst("[^.]+\\.[^.]+\\(.*", "");
  }

  private static boolean isApplication(String frame) {
    return !INFRASTRUCTURE.matcher(frame).lookingAt();
  }

  private static List<String> lines(Throwable cause, Set<StackTraceElement> seen) {
    List<String> lines = new ArrayList<>(List.of(cause.getClass().getName()));
    for (StackTraceElement frame : cause.getStackTrace()) {
      boolean isRelevant = seen.add(frame) && isApplication(frame.getClassName());
      if (isRelevant || lines.size() == 1) {
        // Copy the frame to omit the names of its class loader and module.
        lines.add(
            FRAME
                + new StackTraceElement(
                    frame.getClassName(),
                    frame.getMethodName(),
                    frame.getFileName(),
                    frame.getLineNumber()));
      } else if (!lines.getLast().equals(OMITTED)) {
        lines.add(OMITTED);
      }
    }
    return lines;
  }

  /**
   * Drops frames from the middle of a trace that is too long. The last frames are kept because they
   * belong to the handler, however many framework frames precede them.
   */
  private static String shorten(List<String> lines, int maxLength) {
    String text = String.join("\n", lines);
    if (text.length() <= maxLength) {
      return text;
    }
    int headEnd = Math.max(0, text.lastIndexOf('\n', maxLength / 3));
    int tailStart = text.indexOf('\n', text.length() - (maxLength - headEnd));
    return text.substring(0, headEnd)
        + "\n"
        + OMITTED
        + (tailStart < 0 ? "" : text.substring(tailStart));
  }
}
