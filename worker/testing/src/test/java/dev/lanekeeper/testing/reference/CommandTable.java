package dev.lanekeeper.testing.reference;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Formats the commands of a program as Markdown, from picocli's model. Stateless. */
public final class CommandTable {
  private CommandTable() {}

  /** Returns a row for each command that can be run, with its arguments and its description. */
  public static String of(CommandSpec program) {
    MarkdownTable table = new MarkdownTable("command", "what it does");
    for (CommandSpec command : commands(program)) {
      String arguments =
          command.positionalParameters().stream()
              .map(PositionalParamSpec::paramLabel)
              .map(label -> " " + label)
              .distinct()
              .collect(Collectors.joining());
      table.row("`" + name(command) + arguments + "`", description(command));
    }
    return table.toString();
  }

  /** Returns the visible commands without subcommands, in the order of the program's help. */
  static List<CommandSpec> commands(CommandSpec parent) {
    List<CommandSpec> commands = new ArrayList<>();
    for (CommandLine line : parent.subcommands().values()) {
      CommandSpec command = line.getCommandSpec();
      if (command.usageMessage().hidden()) {
        continue;
      }
      if (command.subcommands().isEmpty()) {
        commands.add(command);
      } else {
        commands.addAll(commands(command));
      }
    }
    return commands;
  }

  /** Returns the qualified name of a command without the program's name. */
  static String name(CommandSpec command) {
    String qualified = command.qualifiedName();
    return qualified.substring(qualified.indexOf(' ') + 1);
  }

  private static String description(CommandSpec command) {
    return PlainText.of(command.usageMessage().description());
  }
}
