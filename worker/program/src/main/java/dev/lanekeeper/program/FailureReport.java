package dev.lanekeeper.program;

import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.jdbc.SqlFailures;
import dev.lanekeeper.common.settings.Passwords;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Arrays;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** Prints why a command failed, one line per problem. Immutable. */
final class FailureReport {
  private final PrintWriter err;

  FailureReport(PrintWriter err) {
    this.err = err;
  }

  /** Prints the failure and returns its exit code. */
  int print(Throwable failure, boolean verbose) {
    ExitCode exitCode;
    if (failure instanceof ProgramException expected) {
      expected.getMessage().lines().forEach(problem -> printLine(err, problem));
      exitCode = ExitCode.of(expected.category());
    } else if (SqlFailures.isUnavailable(failure)) {
      err.println(
          "error: the database became unavailable ("
              + SqlFailures.reason(failure).orElse("no reason given")
              + "); run the command again when it is back");
      exitCode = ExitCode.UNAVAILABLE;
    } else {
      err.println(
          String.format(
              Locale.ROOT,
              "error: internal: %s: %s%s",
              failure.getClass().getName(),
              Passwords.masked(firstLine(failure.getMessage())),
              verbose ? "" : " (run with " + CommonOptions.VERBOSE + " for the stack trace)"));
      exitCode = ExitCode.SOFTWARE;
    }
    if (verbose) {
      // Mask passwords, because a JDBC driver's exception may quote the database URL.
      StringWriter trace = new StringWriter();
      failure.printStackTrace(new PrintWriter(trace, true));
      err.print(Passwords.masked(trace.toString()));
    }
    return exitCode.code();
  }

  /** Prints a line of an error. An indented one continues a problem, and stays ready to paste. */
  static void printLine(PrintWriter err, String line) {
    err.println((line.startsWith("  ") ? "" : "error: ") + Passwords.masked(line));
  }

  /** Returns whether {@code --verbose} is set on the command or one of its parents. */
  static boolean isVerbose(ParseResult parsed) {
    OptionSpec option = parsed.commandSpec().findOption(CommonOptions.VERBOSE);
    return (option != null && Boolean.TRUE.equals(option.<Object>getValue()))
        || (parsed.hasSubcommand() && isVerbose(parsed.subcommand()));
  }

  /** Returns whether unparsed arguments contain {@code --verbose}. */
  static boolean isVerbose(String[] arguments) {
    return Arrays.asList(arguments).contains(CommonOptions.VERBOSE);
  }

  private static String firstLine(@Nullable String message) {
    return message == null
        ? "no message"
        : message.stripLeading().lines().findFirst().orElse("no message");
  }
}
