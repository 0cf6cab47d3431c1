package dev.lanekeeper.program.config;

import dev.lanekeeper.program.ParentCommand;
import dev.lanekeeper.program.settings.ValidatingCommand;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Shows and checks settings without using them. */
@Command(name = "config", description = "Show or check the settings.")
public final class ConfigCommand extends ParentCommand {

  private ConfigCommand() {
    super("use show or check");
  }

  /**
   * Builds the {@code config} command, which accepts the options of another command.
   *
   * @param program the name of the program in the examples
   * @param owner a separate instance of the other command, whose fields will be set
   */
  public static CommandLine commandLine(String program, ValidatingCommand owner) {
    CommandSpec options = CommandSpec.forAnnotatedObject(owner);
    String config = "  java -jar " + program + " config ";
    CommandLine line =
        new CommandLine(new ConfigCommand())
            .addSubcommand(
                withExamples(
                    withOptions(
                        options, new ShowSettings(owner), option -> option.toBuilder().build()),
                    config + "show",
                    config + "show --origin"))
            .addSubcommand(
                withExamples(
                    // The owner must see in its own options which of them the user has set.
                    withOptions(options, new CheckSettings(owner), UnaryOperator.identity()),
                    config + "check",
                    config + "check --config lanekeeper.properties"));
    return withExamples(line, config + "show --origin", config + "check");
  }

  private static CommandLine withExamples(CommandLine line, String... examples) {
    line.getCommandSpec().usageMessage().footer(examples);
    return line;
  }

  private static CommandLine withOptions(
      CommandSpec options, Callable<Integer> command, UnaryOperator<OptionSpec> adoption) {
    CommandSpec spec = CommandSpec.forAnnotatedObject(command);
    for (OptionSpec option : options.options()) {
      if (spec.findOption(option.longestName()) == null) {
        spec.addOption(adoption.apply(option));
      }
    }
    return new CommandLine(spec);
  }
}
