package dev.lanekeeper.program;

import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.settings.Problems;
import dev.lanekeeper.program.settings.GivenSetting;
import dev.lanekeeper.program.settings.SettingSource;
import dev.lanekeeper.program.settings.Settings;
import dev.lanekeeper.program.settings.ValidatingCommand;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/**
 * All problems with a command line and with the settings from the environment and the settings
 * file. Picocli stops at the first invalid setting, so the line is parsed repeatedly without the
 * settings that have already failed. Immutable.
 *
 * @param settingProblems settings with invalid values
 * @param argumentProblems problems with the arguments
 * @param validationProblems problems that the command's own validation found, one per line
 */
record CommandLineProblems(
    List<SettingProblem> settingProblems,
    List<String> argumentProblems,
    String validationProblems) {

  /** A setting with an invalid value, and the error message. */
  record SettingProblem(GivenSetting setting, String text) {}

  /**
   * Collects all problems. The command line cannot be executed afterwards.
   *
   * @param root the top-level command
   */
  static CommandLineProblems of(CommandLine root, Settings settings, String... arguments) {
    RemainingSettings remaining = new RemainingSettings(settings);
    root.setDefaultValueProvider(remaining);
    List<SettingProblem> settingProblems = remaining.excludeInvalidSettings(root, arguments);
    collectErrors(root);
    ParseResult result = root.parseArgs(arguments);
    List<String> argumentProblems = new ArrayList<>();
    ParseResult last = result;
    for (ParseResult each = result; each != null; each = each.subcommand()) {
      for (Exception error : each.errors()) {
        argumentProblems.addAll(
            error instanceof ParameterException failure
                ? FailureText.of(failure)
                : List.of(String.valueOf(error.getMessage())));
      }
      last = each;
    }
    return new CommandLineProblems(
        List.copyOf(settingProblems),
        argumentProblems.stream().distinct().toList(),
        argumentProblems.isEmpty() ? check(last, settings) : "");
  }

  boolean isEmpty() {
    return settingProblems.isEmpty() && argumentProblems.isEmpty() && validationProblems.isEmpty();
  }

  private static void collectErrors(CommandLine command) {
    command.getCommandSpec().parser().collectErrors(true);
    command.getSubcommands().values().forEach(CommandLineProblems::collectErrors);
  }

  private static String check(ParseResult parsed, Settings settings) {
    if (parsed.commandSpec().userObject() instanceof ValidatingCommand command) {
      Problems problems = new Problems();
      command.check(problems, settings);
      try {
        problems.throwIfAny();
      } catch (ProgramException found) {
        return found.getMessage();
      }
    }
    return "";
  }

  /** Provides the settings, except those that are known to be invalid. */
  private static final class RemainingSettings implements SettingSource {
    private final Settings settings;
    private final Set<String> excluded = new HashSet<>();

    RemainingSettings(Settings settings) {
      this.settings = settings;
    }

    @Override
    public @Nullable String defaultValue(ArgSpec argument) {
      return argument instanceof OptionSpec option && find(option).isEmpty()
          ? null
          : settings.defaultValue(argument);
    }

    @Override
    public Optional<GivenSetting> find(OptionSpec option) {
      return settings.find(option).filter(setting -> !excluded.contains(setting.name()));
    }

    /**
     * Parses repeatedly, excluding one more invalid setting each time, and returns their problems.
     */
    List<SettingProblem> excludeInvalidSettings(CommandLine root, String... arguments) {
      List<SettingProblem> found = new ArrayList<>();
      while (true) {
        try {
          root.parseArgs(arguments);
          return found;
        } catch (ParameterException failure) {
          Optional<GivenSetting> invalid =
              failure.getArgSpec() instanceof OptionSpec option ? find(option) : Optional.empty();
          if (invalid.isEmpty()) {
            return found;
          }
          excluded.add(invalid.get().name());
          if (!isGiven((OptionSpec) failure.getArgSpec(), arguments)) {
            FailureText.of(failure)
                .forEach(text -> found.add(new SettingProblem(invalid.get(), text)));
          }
        }
      }
    }

    /** Returns whether the option is on the command line, where it overrides the setting. */
    private static boolean isGiven(OptionSpec option, String[] arguments) {
      for (String argument : arguments) {
        for (String name : option.names()) {
          if (argument.equals(name) || argument.startsWith(name + "=")) {
            return true;
          }
        }
      }
      return false;
    }
  }
}
