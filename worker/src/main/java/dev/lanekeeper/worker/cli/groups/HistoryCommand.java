package dev.lanekeeper.worker.cli.groups;

import static java.util.Objects.requireNonNullElse;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.output.CountText;
import dev.lanekeeper.common.output.OutputFormat;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.sql.Dialect;
import dev.lanekeeper.program.ExitCode;
import dev.lanekeeper.program.output.OutputOptions;
import dev.lanekeeper.program.output.Table;
import dev.lanekeeper.worker.config.PointInTime;
import dev.lanekeeper.worker.operate.HistoryReport;
import dev.lanekeeper.worker.store.FoundMessage;
import dev.lanekeeper.worker.store.Period;
import dev.lanekeeper.worker.store.Timeline;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jdbi.v3.core.Jdbi;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

/** Shows what happened to message groups. */
@Command(
    name = "history",
    description = {
      "Show everything that happened to a message group, in order of time (UTC).",
      "",
      "This includes failed attempts, duplicates, conflicts, and what operators did. Equal events that follow one another within an hour are one line. --topic is only necessary if several topics have a group of this name."
    },
    exitCodeList = {
      "0:The history was printed.",
      "65:The group is unknown. With --since, --until or --bodies, also if something may be missing."
    },
    footer = {
      "  java -jar worker.jar history order-17",
      "  java -jar worker.jar history order-17 --since 6d --bodies --output json"
    })
public final class HistoryCommand extends ConsumerGroupCommand {
  private static final int MAX_ROWS = 1_000_000;
  private static final int DEFAULT_ROWS = 1000;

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
      paramLabel = "TIME",
      converter = PeriodStart.Converter.class,
      description =
          "Show events from this time on, such as 2026-05-02T00:00Z, or of a duration before --until, such as 7d. Default: all; with --repeats, 1d.")
  private @Nullable PeriodStart since;

  @Option(
      names = "--until",
      paramLabel = "TIME",
      converter = PointInTime.Converter.class,
      description = "Show events before this time, such as 14:30 or 2026-05-03T00:00Z.")
  private @Nullable PointInTime until;

  @Option(
      names = "--bodies",
      fallbackValue = "true",
      description = "Add the body and the result of each applied message. Needs --output json.")
  private boolean bodies;

  @Option(
      names = "--limit",
      paramLabel = "N",
      description =
          "Show N lines at most: the newest events, or the groups with the most repeats. Default: 1000; all events with --since, --until or --bodies.")
  private @Nullable Integer limit;

  @Override
  public Integer call() throws Exception {
    String text = name;
    require(repeats == (text == null), "name a message group, or use --repeats");
    require(
        limit == null || (limit >= 1 && limit <= MAX_ROWS),
        "--limit has to be 1 or more, and at most " + MAX_ROWS);
    require(!repeats || (until == null && !bodies), "--repeats takes neither --until nor --bodies");
    require(!bodies || output.format() == OutputFormat.JSON, "--bodies needs --output json");
    return text == null ? succeed(repeatsTable(), output) : read(jdbi -> history(jdbi, text));
  }

  private static void require(boolean condition, String problem) {
    if (!condition) {
      throw new ProgramException(ErrorCategory.USAGE, problem);
    }
  }

  /** Returns whether the caller asks for everything, and must learn if something is missing. */
  private boolean isExport() {
    return since != null || until != null || bodies;
  }

  private int history(Jdbi jdbi, String text) {
    HistoryReport report = new HistoryReport(jdbi);
    List<Timeline.Entry> expired =
        groupOptions.names(jdbi).stream()
            .flatMap(stored -> report.ofExpiredEvent(stored, text).stream())
            .toList();
    List<String> missing = new ArrayList<>();
    if (expired.isEmpty()) {
      printGroup(jdbi, text, missing);
    } else {
      print(expired, HistoryTable::json);
      if (isExport()) {
        missing.add("the details of this event have expired");
      }
    }
    missing.forEach(note -> err().println("not complete: " + note));
    return (isExport() && !missing.isEmpty() ? ExitCode.DATA : ExitCode.OK).code();
  }

  /** Prints the history of a group, and adds to the list what it lacks. */
  private void printGroup(Jdbi jdbi, String group, List<String> missing) {
    GroupKey key = groupOptions.key(jdbi, group);
    // Without --topic, the report also finds a group in a topic that the consumer group has left.
    Optional<String> topic = Optional.of(key.topic()).filter(_ -> groupOptions.hasExplicitTopic());
    ZonedDateTime now = now(jdbi);
    Period period = period(now);
    int rows = requireNonNullElse(limit, isExport() ? Integer.MAX_VALUE : DEFAULT_ROWS);
    HistoryReport report = new HistoryReport(jdbi);
    HistoryReport.History history = report.of(key.consumerGroup(), topic, group, period, rows);
    if (history.isCut()) {
      missing.add("only the newest " + rows + " events are shown; --limit N shows more");
    }
    missing.addAll(history.expired());
    if (until != null && period.until().isAfter(now.toInstant())) {
      missing.add("the period has not ended yet");
    }
    AtomicLong withoutBody = new AtomicLong();
    print(
        history.entries(),
        entry -> {
          ObjectNode json = HistoryTable.json(entry);
          if (bodies && entry.isFate()) {
            Optional<FoundMessage.Content> content =
                entry.id().flatMap(id -> report.content(key.consumerGroup(), id));
            content
                .flatMap(FoundMessage.Content::payload)
                .ifPresentOrElse(
                    body -> GroupJson.putBody(json, body), withoutBody::incrementAndGet);
            content.flatMap(FoundMessage.Content::result).ifPresent(it -> json.put("result", it));
          }
          return json;
        });
    if (withoutBody.get() > 0) {
      missing.add(
          "no body is stored for "
              + CountText.of(withoutBody.get(), "message")
              + ", as with --inbox-body hash or after an erasure");
    }
  }

  /** Prints JSON one event at a time, because bodies can be large. */
  private void print(List<Timeline.Entry> entries, Function<Timeline.Entry, ObjectNode> toJson) {
    PrintWriter out = out();
    if (output.format() != OutputFormat.JSON) {
      HistoryTable.summary(entries).print(out, output.format());
      return;
    }
    out.print('[');
    String separator = "";
    for (Timeline.Entry entry : entries) {
      out.print(separator + toJson.apply(entry));
      separator = ",";
    }
    out.println(']');
  }

  private static ZonedDateTime now(Jdbi jdbi) {
    return jdbi.withHandle(handle -> Dialect.of(handle).now(handle)).atZone(ZoneId.systemDefault());
  }

  private Period period(ZonedDateTime now) {
    Optional<Instant> end = Optional.ofNullable(until).map(time -> time.before(now));
    Period period =
        new Period(
            since == null ? Period.ALL.since() : since.of(end.orElse(now.toInstant()), now),
            end.orElse(Period.ALL.until()));
    require(
        period.since().isBefore(period.until()),
        "--since (" + period.since() + ") has to be before --until (" + period.until() + ")");
    return period;
  }

  private Table repeatsTable() throws Exception {
    Table table = new Table("group", "topic", "duplicates", "conflicts", "retries", "last");
    for (Timeline.Repeats group : readEach(this::repeats)) {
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

  private List<Timeline.Repeats> repeats(Jdbi jdbi, String consumerGroup) {
    ZonedDateTime now = now(jdbi);
    Duration length =
        since == null ? Duration.ofDays(1) : Duration.between(period(now).since(), now.toInstant());
    return new HistoryReport(jdbi)
        .repeats(consumerGroup, length, requireNonNullElse(limit, DEFAULT_ROWS));
  }
}
