package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.api.HandlerProvider;
import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.output.ShellWord;
import dev.lanekeeper.core.store.blocked.BlockedGroup;
import dev.lanekeeper.core.store.consumer.TopicConsumer;
import dev.lanekeeper.core.store.group.GroupQueries;
import dev.lanekeeper.engine.internal.operate.BlockedGroups;
import dev.lanekeeper.engine.internal.operate.BulkSelection;
import dev.lanekeeper.engine.internal.operate.UnselectedGroups;
import dev.lanekeeper.engine.internal.operate.request.ItemResult;
import dev.lanekeeper.engine.internal.operate.request.Request;
import dev.lanekeeper.engine.internal.operate.request.RequestItem;
import dev.lanekeeper.engine.internal.operate.request.RequestProgress;
import dev.lanekeeper.program.ExitCode;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.program.output.OutputOptions;
import dev.lanekeeper.worker.operate.KnownGroups;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Jdbi;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Processes the held messages of parked groups. */
@Command(
    name = "redrive",
    description = {
      "Process the held messages of parked groups in order.",
      "",
      "The running workers share the groups. Without a worker, this process handles one group after the other. A group stops at its first failure and stays parked. Run the command again to continue."
    },
    exitCodeList = {
      "0:All groups are open again.",
      "65:At least one group is still parked.",
      "75:The database failed. Run the command again."
    },
    footer = {
      "  java -jar worker.jar groups redrive order-17",
      "  java -jar worker.jar groups redrive --all-parked --rate 50 --canary 3"
    })
final class RedriveGroups extends RequestCommand {

  @Mixin private OutputOptions output = new OutputOptions();

  @Parameters(paramLabel = "GROUP", arity = "0..*", description = "The message groups.")
  private List<String> names = new ArrayList<>();

  @Option(
      names = "--all-parked",
      fallbackValue = "true",
      description =
          "Process all parked groups instead of the groups that you name. Partly applied groups are left out, and so are reordered ones without --reason-is reordered.")
  private boolean allParked;

  @Option(
      names = "--reason-is",
      paramLabel = "REASON",
      description =
          "Process only groups that are parked for this reason, such as attempts or rejected.")
  private @Nullable String reasonIs;

  @Option(
      names = "--error-like",
      paramLabel = "TEXT",
      description =
          "With --all-parked, process only groups with this error. " + SelectedCauses.RULE)
  private @Nullable String errorLike;

  @Option(
      names = "--dry-run",
      fallbackValue = "true",
      description = "Only list the groups and the number of their held messages.")
  private boolean dryRun;

  @Option(
      names = "--canary",
      paramLabel = "N",
      description = "Process N groups first, and continue only if all of them succeed.")
  private @Nullable Integer canary;

  @Option(
      names = "--rate",
      paramLabel = "N",
      description = "The maximum number of messages per second.")
  private @Nullable Double rate;

  RedriveGroups(List<HandlerProvider> builtIn) {
    super(builtIn);
  }

  @Override
  public Integer call() throws Exception {
    if (errorLike != null && !names.isEmpty()) {
      throw new ProgramException(
          ErrorCategory.USAGE,
          "--error-like selects the groups: say --all-parked, and name no GROUP");
    }
    if (names.isEmpty() != allParked) {
      throw new ProgramException(ErrorCategory.USAGE, "name either the groups or --all-parked");
    }
    if (rate != null && !(rate > 0)) {
      throw new ProgramException(ErrorCategory.USAGE, "--rate has to be above 0");
    }
    return super.call();
  }

  @Override
  Integer run(Database database, LocalHandler handler) throws InterruptedException {
    BulkSelection selection = selected(database);
    Integer exitCode = redrive(database, handler, selection);
    if (errorLike != null) {
      SelectedCauses.print(selection.groups(), err());
    }
    return exitCode;
  }

  private Integer redrive(Database database, LocalHandler handler, BulkSelection selection)
      throws InterruptedException {
    List<BlockedGroup> groups = selection.groups();
    TopicTable table =
        new TopicTable(
            groupOptions.topics(database.reading()).size(),
            "group",
            "processed",
            "left",
            "state",
            "error");
    if (!groups.isEmpty()) {
      UnselectedGroups.read(database.reading(), groupOptions.names(database.reading()), groups)
          .notes()
          .forEach(note -> err().println("note: " + note));
      err().flush();
    }
    if (dryRun || groups.isEmpty()) {
      groups.forEach(group -> addRow(table, group, ""));
      return print(table, selection, ExitCode.OK);
    }
    Request.Limits limits =
        new Request.Limits(Optional.ofNullable(canary), Optional.ofNullable(rate));
    List<ItemResult> results = new ArrayList<>();
    List<RequestProgress> ends =
        submit(
            database,
            handler,
            () -> Request.of(Request.Kind.REDRIVE, operator.operator(), limits),
            groups.stream().map(RequestItem::of).toList(),
            results::add);
    results.forEach(result -> addRow(table, result));
    RequestProgress.State last = ends.getLast().state();
    if (last == RequestProgress.State.CANARY_FAILED) {
      table.row("", "the others", 0, "", "not begun", "a canary stopped");
    } else if (last == RequestProgress.State.STOPPED && results.size() < groups.size()) {
      table.row("", "the others", 0, "", "not begun", "the redrive was stopped");
    }
    return print(table, selection, exitCode(ends));
  }

  private static void addRow(TopicTable table, ItemResult result) {
    table.row(
        result.item().group().topic(),
        result.item().group().name(),
        result.processed(),
        String.valueOf(result.heldCount()),
        result.groupState().label(),
        result.outcome().detail());
  }

  private static void addRow(TopicTable table, BlockedGroup unchanged, String error) {
    table.row(
        unchanged.key().topic(),
        unchanged.key().name(),
        0,
        String.valueOf(unchanged.heldCount()),
        unchanged.state().label(),
        error);
  }

  private Integer print(TopicTable table, BulkSelection selection, ExitCode ofRedrive) {
    selection.leftOut().forEach(it -> addRow(table, it.group(), it.risk().explanation()));
    table.print(out(), output.format());
    out().flush();
    boolean isIncomplete = !dryRun && !selection.leftOut().isEmpty();
    return (ofRedrive == ExitCode.OK && isIncomplete ? ExitCode.DATA : ofRedrive).code();
  }

  private BulkSelection selected(Database database) {
    Jdbi jdbi = database.reading();
    if (!allParked) {
      return BulkSelection.named(named(jdbi));
    }
    return new BlockedGroups(jdbi)
        .withoutRisky(
            groupOptions.topics(jdbi).stream()
                .flatMap(topic -> parked(jdbi, topic).stream())
                .toList(),
            Optional.ofNullable(reasonIs));
  }

  private List<BlockedGroup> named(Jdbi jdbi) {
    return names.stream()
        .distinct()
        .map(name -> groupOptions.key(jdbi, name))
        .map(key ->
            new BlockedGroups(jdbi)
                .parked(key)
                .orElseThrow(() -> new KnownGroups(jdbi).notParked(key)))
        .map(this::requireReason)
        .toList();
  }

  private List<BlockedGroup> parked(Jdbi jdbi, TopicConsumer topic) {
    BlockedGroups groups = new BlockedGroups(jdbi);
    List<BlockedGroup> selected =
        new ArrayList<>(
            groups.parked(
                topic.name(),
                topic.topic(),
                Optional.ofNullable(reasonIs),
                Optional.ofNullable(errorLike)));
    if (reasonIs != null
        && errorLike == null
        && !reasonIs.equals(BlockedGroup.UNFINISHED_REDRIVE)) {
      // A group whose redrive was interrupted no longer has its original parking reason, so
      // --reason-is misses it. Add such groups, so that repeating the command finishes them.
      new GroupQueries(jdbi, topic.name())
          .unfinishedRedrives(topic.topic(), reasonIs)
          .forEach(key -> groups.parked(key).ifPresent(selected::add));
    }
    return selected;
  }

  /** Refuses a named group that {@code --reason-is} excludes, unless its redrive is unfinished. */
  private BlockedGroup requireReason(BlockedGroup group) {
    String reason = group.reason().orElse("");
    if (reasonIs != null
        && !reason.equals(reasonIs)
        && !reason.equals(BlockedGroup.UNFINISHED_REDRIVE)) {
      throw new ProgramException(
          ErrorCategory.USAGE,
          "group "
              + ShellWord.of(group.key().name())
              + " is parked for the reason "
              + reason
              + "; leave out this group or --reason-is");
    }
    return group;
  }
}
