package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.core.store.group.GroupState;
import dev.lanekeeper.engine.internal.operate.BlockedGroups;
import dev.lanekeeper.program.output.OutputOptions;
import dev.lanekeeper.program.output.Table;
import dev.lanekeeper.worker.store.ReportQueries;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Lists groups. */
@Command(
    name = "list",
    description = {
      "List the message groups that are waiting, parked or paused.",
      "",
      "In each topic, the group whose last change is oldest comes first. A list with open or ended groups ends after 10,000 of a topic, with a warning."
    },
    footer = {
      "  java -jar worker.jar groups list",
      "  java -jar worker.jar groups list --by-error --state parked --output json"
    })
final class ListGroups extends ConsumerGroupCommand {
  private static final Set<GroupState> BLOCKED_STATES =
      EnumSet.of(GroupState.WAITING, GroupState.PARKED, GroupState.PAUSED);

  @Mixin private OutputOptions output = new OutputOptions();

  @Option(
      names = "--state",
      paramLabel = "STATE",
      split = ",",
      description =
          "Show only groups in these states, separated by commas: open, waiting, parked, paused or ended. Default: waiting, parked and paused.")
  private List<GroupState> states = new ArrayList<>();

  @Option(
      names = "--by-error",
      fallbackValue = "true",
      description =
          "Show one line for all groups with the same reason and error. In errors, * stands for IDs, numbers, and quoted text outside JSON.")
  private boolean byError;

  @Override
  public Integer call() throws Exception {
    Set<GroupState> wanted = states.isEmpty() ? BLOCKED_STATES : EnumSet.copyOf(states);
    Table table = byError ? byError(wanted) : all(wanted);
    return succeed(table, output);
  }

  private Table byError(Set<GroupState> wanted) throws Exception {
    List<BlockedGroups.Cause> causes =
        readEach((jdbi, name) -> new BlockedGroups(jdbi).causes(name, wanted));
    Table table = new Table("groups", "state", "reason", "error", "oldest", "example", "topic");
    for (BlockedGroups.Cause cause : causes) {
      table.row(
          cause.groups(),
          cause.state().label(),
          cause.reason(),
          cause.error(),
          cause.oldest(),
          cause.example(),
          cause.topic());
    }
    return table;
  }

  private Table all(Set<GroupState> wanted) throws Exception {
    List<ReportQueries.Group> groups =
        readList(
            !BLOCKED_STATES.containsAll(wanted),
            (jdbi, name, rows) -> new ReportQueries(jdbi, name).groups(wanted, rows));
    Table table =
        new Table(
            "group", "topic", "state", "reason", "last_sequence", "held", "since", "by", "missing");
    for (ReportQueries.Group group : groups) {
      table.row(
          group.key().name(),
          group.key().topic(),
          group.state().label(),
          group.reason().orElse(""),
          group.lastSequence(),
          group.heldCount(),
          group.changedAt(),
          group.changedBy(),
          group.missingSequence().isPresent() ? (Object) group.missingSequence().getAsLong() : "");
    }
    return table;
  }
}
