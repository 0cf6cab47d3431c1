package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.common.settings.Section;
import dev.lanekeeper.program.help.InSection;
import dev.lanekeeper.worker.config.HandlerOptions;
import dev.lanekeeper.worker.config.ProcessOptions;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * The options of a command, such as a redrive, that either lets a running worker process messages
 * or runs the handler itself; a picocli mixin.
 */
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
   * Returns the options of this mixin that are on the command line, except {@code --force}. A
   * worker would ignore them.
   *
   * <p>Values from the settings file and environment variables do not count: operators reuse those
   * to connect to the database, and they may have been written for another consumer group.
   */
  List<String> onCommandLine(CommandSpec command) {
    return mixin.options().stream()
        .map(OptionSpec::longestName)
        .filter(name -> !name.equals("--force"))
        .filter(command.commandLine().getParseResult()::hasMatchedOption)
        .toList();
  }
}
