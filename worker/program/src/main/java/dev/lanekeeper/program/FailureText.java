package dev.lanekeeper.program;

import dev.lanekeeper.common.settings.Spelling;
import dev.lanekeeper.common.settings.Suggestion;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Converts picocli's parse errors to plain messages. Stateless. */
final class FailureText {
  private FailureText() {}

  /** Returns one line per problem. */
  static List<String> of(ParameterException failure) {
    if (failure instanceof UnmatchedArgumentException unmatched) {
      return unmatched(failure.getCommandLine().getCommandSpec(), unmatched.getUnmatched());
    }
    String message = failure.getMessage();
    return List.of(message == null ? "the command line is wrong" : message.replace("\n", " "));
  }

  /** Describes unmatched arguments. An argument after an unknown option counts as its value. */
  private static List<String> unmatched(CommandSpec spec, List<String> arguments) {
    List<String> lines = new ArrayList<>();
    boolean value = false;
    for (String argument : arguments) {
      boolean option = argument.startsWith("-");
      if (option || !value) {
        String name = option ? argument.split("=", 2)[0] : argument;
        lines.add(
            String.format(
                Locale.ROOT,
                "unknown %s '%s'%s",
                option ? "option" : "argument",
                name,
                Suggestion.forSetting(name, candidates(spec, option), Spelling.COMMAND_LINE)));
      }
      value = option && !argument.contains("=");
    }
    return lines;
  }

  private static Collection<String> candidates(CommandSpec spec, boolean options) {
    if (!options) {
      return spec.subcommands().keySet();
    }
    List<String> names = new ArrayList<>(spec.optionsMap().keySet());
    names.addAll(spec.negatedOptionsMap().keySet());
    return names;
  }
}
