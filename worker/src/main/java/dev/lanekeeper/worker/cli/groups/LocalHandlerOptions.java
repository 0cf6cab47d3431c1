package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.program.help.InSection;
import dev.lanekeeper.program.help.Section;
import dev.lanekeeper.worker.config.HandlerOptions;
import dev.lanekeeper.worker.config.ProcessOptions;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options of a command that may have to run the handler itself; a picocli mixin. */
public final class LocalHandlerOptions {
  @Spec private CommandSpec mixin = CommandSpec.create();
  @Mixin private HandlerOptions handling = new HandlerOptions();
  @Mixin private ProcessOptions process = new ProcessOptions();

  @Option(
      names = "--force",
      fallbackValue = "true",
      description =
          "Allow this process to run a handler that the workers of the consumer group never had.")
  @InSection(Section.PROCESSING)
  private boolean force;

  HandlerOptions handling() {
    return handling;
  }

  ProcessOptions process() {
    return process;
  }

  boolean isForced() {
    return force;
  }

  /**
   * Returns whether the command line has an option that a worker would ignore. Files and variables
   * do not count: operators use them to reach the database, and they may belong to another consumer
   * group.
   */
  boolean areOnCommandLine(CommandSpec command) {
    return mixin.options().stream()
        .map(OptionSpec::longestName)
        .filter(name -> !name.equals("--force"))
        .anyMatch(command.commandLine().getParseResult()::hasMatchedOption);
  }
}
