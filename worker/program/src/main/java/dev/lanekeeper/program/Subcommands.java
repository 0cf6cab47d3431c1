package dev.lanekeeper.program;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import picocli.CommandLine;

/**
 * Creates the subcommands of a program lazily. Building picocli's model of all commands takes
 * longer than running most commands, so only the requested command is built. Not thread-safe.
 */
public final class Subcommands {
  private final Map<String, Supplier<?>> commands = new LinkedHashMap<>();

  /**
   * Adds a command.
   *
   * @param command makes a picocli {@link CommandLine}, or an object annotated as a picocli command
   */
  public Subcommands add(String name, Supplier<?> command) {
    commands.put(name, command);
    return this;
  }

  /**
   * Builds the command line with the subcommand that the first argument names, or else with all
   * subcommands.
   */
  public CommandLine of(Object program, String... arguments) {
    CommandLine line = new CommandLine(program);
    Supplier<?> requested = arguments.length == 0 ? null : commands.get(arguments[0]);
    if (requested == null) {
      commands.forEach((name, command) -> line.addSubcommand(name, command.get()));
    } else {
      line.addSubcommand(arguments[0], requested.get());
    }
    return line;
  }
}
