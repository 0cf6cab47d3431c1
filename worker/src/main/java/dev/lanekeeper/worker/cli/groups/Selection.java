package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.common.ExitCode;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.output.OutputFormat;
import dev.lanekeeper.engine.internal.operate.BlockedGroups;
import dev.lanekeeper.engine.internal.store.GroupKey;
import dev.lanekeeper.engine.internal.store.blocked.BlockedGroup;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.program.output.OutputOptions;
import dev.lanekeeper.program.output.Table;
import dev.lanekeeper.worker.operate.SelectedGroups;
import java.util.List;
import java.util.Optional;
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
          "Select all parked groups of the topic with this error instead of one group. Use a text from 'groups list --by-error', or a part of the error.")
  private @Nullable String errorLike;

  @Option(
      names = "--dry-run",
      fallbackValue = "true",
      description = "With --error-like, only list the groups.")
  private boolean dryRun;

  /** Changes one group, and returns a description of the change. */
  interface SingleChange {
    String change(Database database, GroupKey key);
  }

  /** Changes several groups, and returns a result for each. */
  interface BulkChange {
    List<SelectedGroups.Result> change(SelectedGroups groups, List<BlockedGroup> selected);
  }

  ConsumerGroupOptions groupOptions() {
    return groupOptions;
  }

  /** Changes the selected groups and prints the results. */
  Integer change(CommandSpec command, SingleChange singleChange, BulkChange bulkChange)
      throws Exception {
    if ((name == null) == (errorLike == null)) {
      throw new ProgramException(
          ExitCode.USAGE,
          "name one GROUP, or select parked groups with --error-like TEXT, one of the two");
    }
    if (name == null) {
      return groupOptions.run(database -> changeMany(command, database, bulkChange));
    }
    if (dryRun) {
      throw new ProgramException(ExitCode.USAGE, "--dry-run needs --error-like TEXT");
    }
    GroupKey key = groupOptions.key(name);
    String done = groupOptions.run(database -> singleChange.change(database, key));
    if (output.format() == OutputFormat.JSON) {
      print(command, List.of(new SelectedGroups.Result(key, true, done)));
    } else {
      command.commandLine().getOut().println(done);
    }
    return ExitCode.OK.code();
  }

  private Integer changeMany(CommandSpec command, Database database, BulkChange bulkChange) {
    List<BlockedGroup> selected =
        new BlockedGroups(database.reading())
            .parked(
                groupOptions.consumerGroup(),
                groupOptions.topic(),
                Optional.empty(),
                Optional.ofNullable(errorLike));
    if (dryRun) {
      print(
          command,
          selected.stream()
              .map(group -> new SelectedGroups.Result(group.key(), true, "selected"))
              .toList());
      return ExitCode.OK.code();
    }
    List<SelectedGroups.Result> results =
        bulkChange.change(
            new SelectedGroups(database.jdbi(), groupOptions.hints(command)), selected);
    print(command, results);
    return results.stream().allMatch(SelectedGroups.Result::isDone)
        ? ExitCode.OK.code()
        : ExitCode.DATA.code();
  }

  private void print(CommandSpec command, List<SelectedGroups.Result> results) {
    Table table = new Table("group", "result");
    results.forEach(result -> table.row(result.key().name(), result.text()));
    table.print(command.commandLine().getOut(), output.format());
  }
}
