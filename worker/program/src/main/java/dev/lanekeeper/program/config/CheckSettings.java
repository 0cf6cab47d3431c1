package dev.lanekeeper.program.config;

import dev.lanekeeper.common.settings.Problems;
import dev.lanekeeper.program.ProgramCommand;
import dev.lanekeeper.program.settings.Settings;
import dev.lanekeeper.program.settings.ValidatingCommand;
import java.util.Map;
import picocli.CommandLine.Command;

/** Validates the settings of another command. */
@Command(
    name = "check",
    description = {
      "Check the settings and print every problem.",
      "",
      "This command takes the same options as the command that uses the settings. It connects to nothing, so it cannot judge a server's certificate or time zone."
    },
    exitCodeList = {
      "0:The settings are valid.",
      "64:An option on the command line is wrong.",
      "78:A setting in the environment or in the file is wrong."
    })
final class CheckSettings extends ProgramCommand implements ValidatingCommand {
  private final ValidatingCommand owner;

  /**
   * Creates the command. The {@code owner} is the command whose settings are validated; picocli
   * sets its option fields during parsing.
   */
  CheckSettings(ValidatingCommand owner) {
    this.owner = owner;
  }

  @Override
  public void check(Problems problems, Map<String, String> environment) {
    owner.check(problems, environment);
  }

  /** Also prints the warnings, because {@link #call} does not run beside an unknown setting. */
  @Override
  public void check(Problems problems, Settings settings) {
    owner.warnings(settings).forEach(this::warn);
    owner.check(problems, settings);
  }

  @Override
  public Integer call() {
    if (spec.defaultValueProvider() instanceof Settings settings) {
      Problems problems = new Problems();
      check(problems, settings);
      if (problems.isEmpty()) {
        owner.checkCode(problems, settings).forEach(this::warn);
      }
      problems.throwIfAny();
    }
    return succeed("the settings are valid");
  }

  private void warn(String warning) {
    err().println("warning: " + warning);
  }
}
