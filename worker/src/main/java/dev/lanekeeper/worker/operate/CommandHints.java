package dev.lanekeeper.worker.operate;

import dev.lanekeeper.common.output.ShellCommand;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.consumer.ConsumerNames;
import dev.lanekeeper.engine.internal.operate.Hints;
import dev.lanekeeper.engine.internal.operate.NextStep;
import java.util.Optional;

/**
 * Builds the shell commands that explanations and error messages suggest. Each command names the
 * database, the consumer group and the topic, so that it can be pasted into a shell. Immutable.
 *
 * @param program the command that starts the program, quoted for a shell
 * @param settings the flags that name the settings file and the database; may be empty
 */
public record CommandHints(String program, String settings) implements Hints {
  /** Hints for commands that need no database options. */
  public static final CommandHints PLAIN = new CommandHints("java -jar worker.jar", "");

  @Override
  public String render(NextStep step) {
    GroupKey key = step.group();
    Optional<String> target = step.target();
    ShellCommand command =
        switch (step.kind()) {
          case PAUSE -> withReason(group("groups pause", key));
          case RESUME -> group("groups resume", key);
          case REOPEN -> group("groups reopen", key);
          case RESTART -> withReason(group("groups restart", key));
          case REDRIVE -> group("groups redrive", key);
          case SKIP_HEAD -> withReason(head("groups skip-head", step));
          case REPLACE_HEAD ->
              withReason(head("groups replace-head", step).option("--body", "FILE"));
          case REVERT_HEAD -> withReason(head("groups revert-head", step));
          case ACCEPT_HEAD -> withReason(head("groups accept-head", step));
          case RESOLVE_EFFECT ->
              withReason(topic("effects resolve", key)).operand(target.orElse("KEY"));
          case RECONCILE_EFFECTS -> {
            ShellCommand all = topic("effects reconcile", key);
            yield target.map(all::operand).orElse(all);
          }
          case LIST_EFFECTS -> topic("effects list", key);
          case FIND -> group("find", key);
          case SHOW -> group("groups show", key);
          case EXPLAIN -> group("groups explain", key);
        };
    return command.toString();
  }

  @Override
  public String parameter(String name) {
    return "--" + name;
  }

  /** Builds a command for one message group, such as {@code groups redrive}. */
  public ShellCommand group(String command, GroupKey group) {
    return topic(command, group).operand(group.name());
  }

  /** Builds a command for a group's topic, such as {@code effects list}. */
  public ShellCommand topic(String command, GroupKey group) {
    return ShellCommand.of(program + " " + command)
        .flags(settings)
        .option("--group", ConsumerNames.groupOf(group.consumerGroup()))
        .option("--topic", group.topic());
  }

  private ShellCommand head(String command, NextStep step) {
    ShellCommand anyHead = group(command, step.group());
    return step.target().map(id -> anyHead.option("--event-id", id)).orElse(anyHead);
  }

  private static ShellCommand withReason(ShellCommand command) {
    return command.option("--reason", "TEXT");
  }
}
