package dev.lanekeeper.core.message;

import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.api.TryAgainException;
import dev.lanekeeper.api.internal.JsonTrees;
import dev.lanekeeper.api.internal.UnexpectedBodyException;
import dev.lanekeeper.common.Causes;
import dev.lanekeeper.common.jdbc.SqlFailures;
import java.net.UnknownHostException;
import java.nio.file.NoSuchFileException;
import java.sql.BatchUpdateException;
import java.sql.SQLException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Formats errors for operators: the messages of the exceptions, without their class names. */
public final class ErrorText {
  private static final int MAX_LENGTH = 4000;
  private static final int MAX_QUOTED_LENGTH = 80;
  private static final String STACK_TRACE_HEADING = "\nstack trace:\n";
  private static final int MAX_LATER_LENGTH = 1000;

  /**
   * Precedes the error for which a message was given up, if a later one follows. A stored format.
   */
  private static final String GIVEN_UP_HEADING = "\ngiven up for: ";

  private static final String NO_MESSAGE = "the handler failed without a message";

  /** Matches the class name in front of an error, as in MyBatis's errors and in old rows. */
  private static final Pattern CLASS_NAME =
      Pattern.compile("^(?:[a-z][a-z0-9_]*+\\.)++[A-Z][\\w$]*(?:: |$)");

  /** Matches what MyBatis writes in front of the class and the message of an error's cause. */
  private static final Pattern MYBATIS_PREFIX = Pattern.compile("^### Error .*? Cause: ");

  /** Matches the body of a response in the errors of the HTTP handler. */
  private static final Pattern RESPONSE = Pattern.compile("(?s)(?<= answered \\d{3}): .*");

  private static final Pattern COMMIT = Pattern.compile("\\bcommit");

  private ErrorText() {}

  /**
   * Returns the exception's message, followed by those of its causes on separate lines. For an
   * unexpected exception or an application's rejection, appends the stack trace and truncates the
   * messages to make room for it.
   */
  public static String of(Throwable error) {
    Set<String> messages = new LinkedHashSet<>();
    for (Throwable cause : Causes.of(error)) {
      String message = messageOf(cause);
      if (!message.isBlank()) {
        messages.add(message.stripLeading());
      }
    }
    String text = messages.isEmpty() ? NO_MESSAGE : String.join("\ncaused by ", messages);
    String trace = needsStackTrace(error) ? STACK_TRACE_HEADING + StackTraceText.of(error) : "";
    return storable(
        text.substring(0, Math.min(text.length(), MAX_LENGTH - trace.length())) + trace);
  }

  private static boolean needsStackTrace(Throwable error) {
    if (error instanceof RejectedMessageException) {
      return Causes.of(error).stream().anyMatch(UnexpectedBodyException.class::isInstance)
          || StackTraceText.isFromApplication(error);
    }
    return !(error instanceof TryAgainException);
  }

  /**
   * Puts the first line of a later error before the error for which a message was given up, in
   * place of any earlier such line. The rest stays, because automatic redrives depend on it.
   */
  public static String withLaterError(String recorded, String later) {
    String line = brief(later);
    return storable(
        line.substring(0, Math.min(line.length(), MAX_LATER_LENGTH))
            + (hasLaterError(recorded)
                ? recorded.substring(recorded.indexOf('\n'))
                : GIVEN_UP_HEADING + recorded));
  }

  /** Returns whether a recorded error is a result of {@link #withLaterError}. */
  public static boolean hasLaterError(String recorded) {
    return recorded.startsWith(GIVEN_UP_HEADING, recorded.indexOf('\n'));
  }

  /** Returns the error for which a message was given up, without a later one before it. */
  public static String withoutLaterError(String recorded) {
    return hasLaterError(recorded)
        ? recorded.substring(recorded.indexOf('\n') + GIVEN_UP_HEADING.length())
        : recorded;
  }

  /** Returns the class of a recorded exception and the handler's line, if they were recorded. */
  public static Optional<String> origin(String recorded) {
    return stackTrace(recorded).map(StackTraceText::origin);
  }

  /** Returns whether a recorded error is an {@link UnexpectedBodyException}. */
  public static boolean isUnexpectedBody(String recorded) {
    return stackTrace(recorded)
        .filter(trace -> trace.startsWith(UnexpectedBodyException.class.getName()))
        .isPresent();
  }

  /** Returns the stack trace of a recorded error, if it has one. */
  public static Optional<String> stackTrace(String recorded) {
    int start = recorded.lastIndexOf(STACK_TRACE_HEADING);
    return start < 0
        ? Optional.empty()
        : Optional.of(recorded.substring(start + STACK_TRACE_HEADING.length()));
  }

  /** Returns the messages of a recorded error. */
  public static String withoutStackTrace(String recorded) {
    int start = recorded.lastIndexOf(STACK_TRACE_HEADING);
    return start < 0 ? recorded : recorded.substring(0, start);
  }

  /**
   * Removes the body of an HTTP response from an error text. Everything after the HTTP status is
   * removed, because the text does not mark where the body ends.
   */
  public static String withoutResponse(String text) {
    return RESPONSE.matcher(text).replaceFirst("");
  }

  /** Returns the first line of a recorded error that is not blank. */
  public static String brief(String recorded) {
    String line = recorded.stripLeading().lines().findFirst().orElse("");
    String cause = MYBATIS_PREFIX.matcher(line).replaceFirst("");
    String words = CLASS_NAME.matcher(cause).replaceFirst("");
    return words.isBlank() ? NO_MESSAGE : words;
  }

  /** Returns the error in one line. */
  public static String brief(Throwable error) {
    return brief(of(error));
  }

  /**
   * Returns the message of an exception, with an explanation if the message is only a class, host
   * or file name.
   */
  private static String messageOf(Throwable error) {
    String message = error.getMessage();
    Throwable cause = error.getCause();
    if (message == null || (cause != null && message.equals(cause.toString()))) {
      return "";
    }
    if (mayQuoteStatement(error)) {
      return "";
    }
    if (cause != null && COMMIT.matcher(message).find()) {
      // Jdbi and Spring say only that the commit has failed. The database names the constraint.
      List<Throwable> causes = Causes.of(cause);
      Throwable root = causes.getLast();
      String reason = String.valueOf(root.getMessage()).lines().findFirst().orElse("");
      if (root instanceof SQLException && !message.contains(reason)) {
        return message + ": " + reason;
      }
    }
    if (error instanceof UnexpectedBodyException) {
      return message
          + StackTraceText.applicationLine(error).map(line -> " (" + line + ")").orElse("");
    }
    if (error instanceof LinkageError || error instanceof ClassNotFoundException) {
      return "a class is missing or does not fit: " + message;
    }
    if (error instanceof UnknownHostException) {
      return "unknown host: " + message;
    }
    return error instanceof NoSuchFileException ? "no such file: " + message : message;
  }

  /**
   * Returns whether an exception wraps the database's own error, and may add a statement with its
   * values. Drivers do that for batches, and frameworks even if only the connection was lost.
   */
  private static boolean mayQuoteStatement(Throwable error) {
    Throwable cause = error.getCause();
    if (error instanceof SQLException) {
      return error instanceof BatchUpdateException && cause instanceof SQLException;
    }
    return cause != null
        && !error.getClass().getName().startsWith("dev.lanekeeper.")
        && SqlFailures.isConnectionFailure(cause);
  }

  /** Cuts a text to the length of an error column, and replaces NUL, which PostgreSQL refuses. */
  public static String storable(String text) {
    String clean = text.replace('\0', ' ');
    return clean.length() <= MAX_LENGTH ? clean : clean.substring(0, MAX_LENGTH);
  }

  /** Quotes a value from a message. The result is short and has one line. */
  public static String quoted(String value) {
    return JsonTrees.STANDARD.quoted(
        value.length() <= MAX_QUOTED_LENGTH
            ? value
            : value.substring(0, MAX_QUOTED_LENGTH) + "...");
  }
}
