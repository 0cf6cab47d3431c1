package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.output.OutputFormat;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.program.output.OutputOptions;
import dev.lanekeeper.program.output.Table;
import dev.lanekeeper.worker.operate.HistoryReport;
import dev.lanekeeper.worker.store.Timeline;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Jdbi;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows what happened to message groups. */
@Command(
    name = "history",
    description = {
      "Show everything that happened to a message group, in order of time (UTC).",
      "",
      "This includes failed attempts, duplicates, conflicts, and what operators did. Equal events that follow one another within an hour are one line. --topic is only necessary if several topics have a group of this name."
    },
    footer = {
      "  java -jar worker.jar history order-17",
      "  java -jar worker.jar history --repeats --since 1d"
    })
public final class HistoryCommand extends ConsumerGroupCommand {
  private static final int MAX_ROWS = 1_000_000;

  @Mixin private OutputOptions output = new OutputOptions();

  @Parameters(
      paramLabel = "GROUP",
      arity = "0..1",
      description =
          "The message group. For a ledger, this is the order ID. For an event whose details have expired, give SOURCE#ID, or the value of --dedup-key.")
  private @Nullable String name;

  @Option(
      names = "--repeats",
      fallbackValue = "true",
      description =
          "List the groups that had duplicates, conflicts or retries instead. The group with the most comes first.")
  private boolean repeats;

  @Option(
      names = "--since",
      paramLabel = "DURATION",
      defaultValue = "1d",
      description = "With --repeats, how far to look back. Default: ${DEFAULT-VALUE}.")
  private Duration since = Duration.ofDays(1);

  @Option(
      names = "--limit",
      paramLabel = "N",
      defaultValue = "1000",
      description =
          "Show N lines at most: the newest events, or the groups with the most repeats. Default: ${DEFAULT-VALUE}.")
  private int limit = 1000;

  @Override
  public Integer call() throws Exception {
    if (repeats == (name != null)) {
      throw new ProgramException(ErrorCategory.USAGE, "name a message group, or use --repeats");
    }
    if (limit < 1 || limit > MAX_ROWS) {
      throw new ProgramException(
          ErrorCategory.USAGE, "--limit has to be 1 or more, and at most " + MAX_ROWS);
    }
    Table table = name == null ? repeats() : history(name);
    return succeed(table, output);
  }

  private Table history(String text) throws Exception {
    List<Timeline.Entry> entries =
        read(jdbi -> {
          List<Timeline.Entry> expired =
              groupOptions.names(jdbi).stream()
                  .flatMap(stored -> new HistoryReport(jdbi).ofExpiredEvent(stored, text).stream())
                  .toList();
          return expired.isEmpty() ? ofGroup(jdbi, text) : expired;
        });
    return output.format() == OutputFormat.JSON
        ? HistoryTable.detailed(entries)
        : HistoryTable.summary(entries);
  }

  private List<Timeline.Entry> ofGroup(Jdbi jdbi, String group) {
    GroupKey key = groupOptions.key(jdbi, group);
    // Without --topic, the report also finds a group in a topic that the consumer group has left.
    Optional<String> topic = Optional.of(key.topic()).filter(_ -> groupOptions.hasExplicitTopic());
    HistoryReport.History history =
        new HistoryReport(jdbi).of(key.consumerGroup(), topic, group, limit);
    if (!history.isComplete()) {
      err().println("only the newest " + limit + " events are shown; --limit N shows more");
    }
    history.expiry().ifPresent(err()::println);
    return history.entries();
  }

  private Table repeats() throws Exception {
    Table table = new Table("group", "topic", "duplicates", "conflicts", "retries", "last");
    for (Timeline.Repeats group :
        readEach((jdbi, stored) -> new HistoryReport(jdbi).repeats(stored, since, limit))) {
      table.row(
          group.key().name(),
          group.key().topic(),
          group.duplicates(),
          group.conflicts(),
          group.retries(),
          group.lastAt());
    }
    return table;
  }
}
