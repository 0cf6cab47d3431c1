package dev.lanekeeper.program;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lanekeeper.common.broker.ClientThreads;
import dev.lanekeeper.program.help.HelpText;
import dev.lanekeeper.program.settings.DurationConverter;
import dev.lanekeeper.program.settings.Settings;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/**
 * Runs a command line and returns its exit code. Reads settings from options, the environment and a
 * file. Prints an expected failure as one line on standard error, with a stack trace only if {@code
 * --verbose} is set. Immutable, but runs must not overlap, because they share the streams.
 */
public final class Program {
  private final Map<String, String> environment;
  private final PrintWriter out;
  private final PrintWriter err;

  /**
   * Creates a program.
   *
   * @param environment the source of the {@code LANEKEEPER_*} settings
   * @param out receives data
   * @param err receives errors and progress
   */
  public Program(Map<String, String> environment, PrintWriter out, PrintWriter err) {
    this.environment = Map.copyOf(environment);
    this.out = out;
    this.err = err;
  }

  /**
   * Returns a program that uses this process's environment and streams, always in UTF-8. Call this
   * first: it also resets the default locale, so that libraries do not write localized digits into
   * output that other programs read. And it limits the threads of the RocketMQ client.
   */
  public static Program ofThisProcess() {
    Locale.setDefault(Locale.ROOT);
    ClientThreads.limitEventLoops();
    return new Program(System.getenv(), utf8(FileDescriptor.out), utf8(FileDescriptor.err));
  }

  /**
   * Prints help or the version if requested. Otherwise runs the command, unless a setting has an
   * unknown name.
   */
  private static int runUnlessSettingsAreWrong(Settings settings, ParseResult parsed) {
    ParseResult last = parsed;
    for (ParseResult each = parsed; each != null; each = each.subcommand()) {
      last = each;
      if (each.isUsageHelpRequested()) {
        CommandLine helpCommand = each.commandSpec().commandLine();
        int width = HelpText.width(helpCommand);
        boolean isComplete = parsed.originalArgs().contains("--help");
        helpCommand
            .getOut()
            .print(
                isComplete ? HelpText.of(helpCommand, width) : HelpText.brief(helpCommand, width));
        return ExitCode.OK.code();
      }
    }
    Integer version = CommandLine.executeHelpRequest(parsed);
    if (version != null) {
      return version;
    }
    if (!settings.problems().isEmpty()) {
      throw new ParameterException(
          last.commandSpec().commandLine(), settings.problems().getFirst());
    }
    PrintWriter err = last.commandSpec().commandLine().getErr();
    settings.warnings().forEach(warning -> err.println("warning: " + warning));
    return new CommandLine.RunLast().execute(parsed);
  }

  private static PrintWriter utf8(FileDescriptor stream) {
    return new PrintWriter(new OutputStreamWriter(new FileOutputStream(stream), UTF_8), true);
  }

  /**
   * Runs a command and returns the exit code for the operating system; never throws.
   *
   * @param command a picocli {@link CommandLine}, or an object annotated as a picocli command; each
   *     command has {@link CommonOptions} mixed in and is a {@code Callable<Integer>}
   */
  public int run(Object command, String... given) {
    CommandLine line = command instanceof CommandLine ready ? ready : new CommandLine(command);
    return run(_ -> line, given);
  }

  /**
   * Runs a command line that is built on demand, and returns the exit code.
   *
   * @param commands builds the commands that the given arguments need, or all commands if there are
   *     no arguments
   */
  public int run(Function<String[], CommandLine> commands, String... arguments) {
    CommandLine commandLine = commands.apply(arguments);
    FailureReport report = new FailureReport(err);
    int code;
    try {
      FileNames.requireIntact(arguments);
      Settings settings =
          Settings.load(
              () -> commands.apply(new String[0]).getCommandSpec(), environment, arguments);
      UsageError usageError = new UsageError(settings);
      new Version(commandLine).install();
      code =
          commandLine
              .setOut(out)
              .setErr(err)
              .setExpandAtFiles(false)
              .setCaseInsensitiveEnumValuesAllowed(true)
              .registerConverter(Duration.class, new DurationConverter())
              .registerConverter(Path.class, FileNames::convertOption)
              .setDefaultValueProvider(settings)
              .setParameterExceptionHandler(usageError)
              .setExecutionStrategy(parsed -> runUnlessSettingsAreWrong(settings, parsed))
              .setExecutionExceptionHandler(
                  (failure, _, parsed) -> report.print(failure, FailureReport.isVerbose(parsed)))
              .execute(arguments);
    } catch (Throwable failure) { // Even an Error gets a message and an exit code.
      code = report.print(failure, FailureReport.isVerbose(arguments));
    }
    err.flush();
    if (out.checkError() && code == ExitCode.OK.code()) {
      err.println("error: standard output was closed before everything was written");
      err.flush();
      return ExitCode.IO.code();
    }
    return code;
  }

  /**
   * Runs a command line, and ends the JVM. It does so even if reporting a failure fails too,
   * because the threads of libraries would keep the process alive.
   */
  public void runAndExit(Function<String[], CommandLine> commands, String... given) {
    int code = ExitCode.SOFTWARE.code();
    try {
      code = run(commands, given);
    } catch (RuntimeException | Error failure) {
      err.println("error: internal: " + failure.getClass().getName());
    } finally {
      System.exit(code);
    }
  }
}
