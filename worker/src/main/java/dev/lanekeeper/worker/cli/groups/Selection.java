package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.output.OutputFormat;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.blocked.BlockedGroup;
import dev.lanekeeper.core.store.consumer.TopicConsumer;
import dev.lanekeeper.engine.internal.operate.BlockedGroups;
import dev.lanekeeper.engine.internal.operate.BulkSelection;
import dev.lanekeeper.engine.internal.operate.ExpectedHead;
import dev.lanekeeper.engine.internal.operate.GroupOperations;
import dev.lanekeeper.engine.internal.operate.Operator;
import dev.lanekeeper.engine.internal.operate.OperatorAction;
import dev.lanekeeper.program.ExitCode;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.program.output.OutputOptions;
import dev.lanekeeper.worker.operate.SelectedGroups;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Selects one message group by name, or parked groups by error; a picocli mixin. */
final class Selection {
  @Mixin private ConsumerGroupOptions groupOptions = new ConsumerGroupOptions();
  @Mixin private OutputOptions output = new OutputOptions();

  @Parameters(
      paramLabel = "GROUP",
      arity = "0..1",
      description = "The message group. For a ledger, this is the order ID.")
  private @Nullable String name;

  @Option(
      names = "--error-like",
      paramLabel = "TEXT",
      description =
          "Select all parked groups with this error instead of one group. " + SelectedCauses.RULE)
  private @Nullable String errorLike;

  @Option(
      names = "--dry-run",
      fallbackValue = "true",
      description = "With --error-like, only list the groups and their errors.")
  private boolean dryRun;

  boolean isOneGroup() {
    return name != null;
  }

  /**
   * Executes an action on the selected groups, and prints the results.
   *
   * @param head the head that the operator expects in a named group
   * @param describe returns the text for the result of a named group
   */
  Integer execute(
      CommandSpec command,
      Function<ExpectedHead, OperatorAction<String>> action,
      Optional<ExpectedHead> head,
      Operator operator,
      BiFunction<GroupKey, String, String> describe)
      throws Exception {
    if ((name == null) == (errorLike == null)) {
      throw new ProgramException(
          ErrorCategory.USAGE,
          "name one GROUP, or select parked groups with --error-like TEXT, one of the two");
    }
    if (name == null) {
      if (head.isPresent()) {
        throw new ProgramException(ErrorCategory.USAGE, "--event-id needs one GROUP");
      }
      return groupOptions.run(database -> changeMany(command, database, action, operator));
    }
    if (dryRun) {
      throw new ProgramException(ErrorCategory.USAGE, "--dry-run needs --error-like TEXT");
    }
    String group = name;
    SelectedGroups.Result done =
        groupOptions.run(database -> {
          GroupKey key = groupOptions.key(database.reading(), group);
          String result =
              new GroupOperations(database.jdbi(), groupOptions.hints(command))
                  .execute(key, action.apply(head.orElse(ExpectedHead.ANY)), operator);
          return new SelectedGroups.Result(key, true, describe.apply(key, result));
        });
    if (output.format() == OutputFormat.JSON) {
      print(command, 1, List.of(done));
    } else {
      command.commandLine().getOut().println(done.text());
    }
    return ExitCode.OK.code();
  }

  private Integer changeMany(
      CommandSpec command,
      Database database,
      Function<ExpectedHead, OperatorAction<String>> action,
      Operator operator) {
    BlockedGroups groups = new BlockedGroups(database.reading());
    List<TopicConsumer> topics = groupOptions.topics(database.reading());
    List<BlockedGroup> matching =
        topics.stream()
            .flatMap(topic ->
                groups
                    .parked(
                        topic.name(),
                        topic.topic(),
                        Optional.empty(),
                        Optional.ofNullable(errorLike))
                    .stream())
            .toList();
    BulkSelection selection = groups.withoutRisky(matching);
    List<BlockedGroup> selected = selection.groups();
    List<SelectedGroups.Result> results = new ArrayList<>();
    if (dryRun) {
      selected.forEach(
          group -> results.add(new SelectedGroups.Result(group.key(), true, "selected")));
    } else {
      results.addAll(
          new SelectedGroups(database.jdbi(), groupOptions.hints(command))
              .execute(selected, action, operator));
    }
    for (BulkSelection.LeftOut leftOut : selection.leftOut()) {
      results.add(
          new SelectedGroups.Result(leftOut.group().key(), false, leftOut.risk().explanation()));
    }
    print(command, topics.size(), results);
    SelectedCauses.print(selected, command.commandLine().getErr());
    return dryRun || results.stream().allMatch(SelectedGroups.Result::isDone)
        ? ExitCode.OK.code()
        : ExitCode.DATA.code();
  }

  private void print(CommandSpec command, int topics, List<SelectedGroups.Result> results) {
    TopicTable table = new TopicTable(topics, "group", "result");
    results.forEach(result -> table.row(result.key().topic(), result.key().name(), result.text()));
    table.print(command.commandLine().getOut(), output.format());
    command.commandLine().getOut().flush();
  }
}
