package dev.lanekeeper.program;

import dev.lanekeeper.program.settings.GivenSetting;
import dev.lanekeeper.program.settings.Settings;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.ParameterException;

/** Prints all problems of a command line and its settings. Not thread-safe. */
final class UsageError implements IParameterExceptionHandler {
  private final Settings settings;

  UsageError(Settings settings) {
    this.settings = settings;
  }

  /** Collects and prints all problems, not only the one that stopped the parser. */
  @Override
  public int handleParseException(ParameterException failure, String[] arguments) {
    CommandLineProblems all =
        CommandLineProblems.of(root(failure.getCommandLine()), settings, arguments);
    List<String> argumentProblems = new ArrayList<>(all.argumentProblems());
    if (settings.problems().isEmpty() && all.isEmpty()) {
      // The arguments and settings are valid, so report the exception itself. It was thrown after
      // parsing, for example because no command was given.
      argumentProblems.addAll(FailureText.of(failure));
    }
    PrintWriter err = failure.getCommandLine().getErr();
    settings.problems().forEach(problem -> FailureReport.printLine(err, problem));
    for (CommandLineProblems.SettingProblem problem : all.settingProblems()) {
      FailureReport.printLine(err, problem.text() + origin(problem.setting()));
    }
    argumentProblems.forEach(problem -> FailureReport.printLine(err, problem));
    all.validationProblems().lines().forEach(problem -> FailureReport.printLine(err, problem));
    if (all.isEmpty() && argumentProblems.isEmpty()) {
      return ExitCode.CONFIGURATION.code();
    }
    err.println("Try '" + failure.getCommandLine().getCommandSpec().qualifiedName() + " --help'.");
    return (argumentProblems.isEmpty() ? ExitCode.CONFIGURATION : ExitCode.USAGE).code();
  }

  private static String origin(GivenSetting setting) {
    return " (from " + setting.origin() + ")";
  }

  private static CommandLine root(CommandLine command) {
    return command.getCommandSpec().root().commandLine();
  }
}
