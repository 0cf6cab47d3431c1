package dev.lanekeeper.engine.internal.operate;

import dev.lanekeeper.common.output.ShellCommand;
import dev.lanekeeper.common.settings.CommandOption;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.consumer.ConsumerNames;

/**
 * Builds the shell commands that explanations and error messages suggest. Each command names the
 * database, the consumer group and the topic, so that it can be pasted into a shell. Immutable.
 *
 * @param program the command that starts the program, quoted for a shell
 * @param settings the flags that name the settings file and the database; may be empty
 */
public record CommandHints(String program, String settings) {
  /** Hints for commands that need no database options. */
  public static final CommandHints PLAIN = new CommandHints("java -jar worker.jar", "");

  /** Builds a command for one message group, such as {@code groups redrive}. */
  public ShellCommand group(String command, GroupKey group) {
    return topic(command, group).operand(group.name());
  }

  /** Builds a command for a group's topic, such as {@code effects list}. */
  public ShellCommand topic(String command, GroupKey group) {
    return ShellCommand.of(program + " " + command)
        .flags(settings)
        .option(CommandOption.GROUP.toString(), ConsumerNames.groupOf(group.consumerGroup()))
        .option(CommandOption.TOPIC.toString(), group.topic());
  }
}
