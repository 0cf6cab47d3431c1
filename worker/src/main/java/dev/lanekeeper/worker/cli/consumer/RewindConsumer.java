package dev.lanekeeper.worker.cli.consumer;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.broker.NameServers;
import dev.lanekeeper.common.output.CountText;
import dev.lanekeeper.core.schedule.Deadline;
import dev.lanekeeper.core.store.consumer.TopicConsumer;
import dev.lanekeeper.engine.internal.operate.Rewind;
import dev.lanekeeper.program.ExitCode;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.program.output.OutputOptions;
import dev.lanekeeper.worker.cli.groups.ConsumerGroupCommand;
import dev.lanekeeper.worker.cli.groups.OperatorOptions;
import dev.lanekeeper.worker.cli.groups.TopicTable;
import dev.lanekeeper.worker.config.NameServerOptions;
import dev.lanekeeper.worker.config.PointInTime;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import org.jdbi.v3.core.Jdbi;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Resets a consumer group's offsets, so that the broker redelivers the messages that a restored
 * database has lost.
 */
@Command(
    name = "rewind",
    description = {
      "Receive messages again that a restored database does not know.",
      "",
      "Pause the workers first; the command waits 30 s for them to confirm that. The inbox skips messages that the database knows. The rewind stops where the inbox begins."
    },
    exitCodeList = {
      "0:All messages since the start of the inbox come again.",
      "65:The workers are not paused, --force is needed, or some lost messages do not come again.",
      "69:A broker is missing or unavailable."
    },
    footer = {
      "  java -jar worker.jar rewind --to-restore --dry-run --name-server ns:9876",
      "  java -jar worker.jar rewind --to 14:30 --name-server ns:9876 --reason fire"
    })
public final class RewindConsumer extends ConsumerGroupCommand {
  private static final Duration PAUSE_TIMEOUT = Duration.ofSeconds(30);

  private static final String CONSEQUENCES =
      """
      A rewind repeats messages, but it cannot repair everything that a database has lost:
      - Messages that the broker has deleted do not come again.
      - Lost decisions of operators, such as skipped or replaced messages, must be made again.
      - Calls to other services are repeated for lost messages.
      """;

  @Mixin private OperatorOptions operator = new OperatorOptions();
  @Mixin private OutputOptions output = new OutputOptions();

  @ArgGroup(multiplicity = "1")
  private Target target = new Target();

  @Mixin private NameServerOptions nameServerOptions = new NameServerOptions();

  @Option(
      names = "--dry-run",
      fallbackValue = "true",
      description = "Show what would happen to each queue, and change nothing.")
  private boolean dryRun;

  @Option(
      names = "--force",
      fallbackValue = "true",
      description =
          "Also rewind to messages from before the start of the inbox, or that it has forgotten, as after --id-retention. They can then be applied twice.")
  private boolean force;

  /** The options that choose the position to rewind to. */
  static final class Target {
    @Option(
        names = "--to",
        paramLabel = "TIME",
        converter = PointInTime.Converter.class,
        description =
            "Receive all messages again that were sent since this time, such as 14:30 or 2026-05-02T14:30Z.")
    private @Nullable PointInTime time;

    @Option(
        names = "--to-restore",
        fallbackValue = "true",
        description =
            "Receive all messages again that were processed after the backup was made, or that the replica did not get. Also fetches those that the broker has skipped.")
    private boolean restore;
  }

  @Override
  public Integer call() throws Exception {
    NameServers nameServers = nameServerOptions.nameServers();
    return groupOptions.run(database -> rewind(database, nameServers)).code();
  }

  /** The planned rewind of one topic. */
  private record Part(String topic, Rewind rewind, Rewind.Plan plan) {}

  private ExitCode rewind(Database database, NameServers nameServers) throws InterruptedException {
    List<TopicConsumer> topics = topics(database.reading());
    Deadline confirmation = Deadline.after(PAUSE_TIMEOUT, System::nanoTime);
    try {
      // Plan all topics first, so that none is changed if another cannot be read.
      List<Part> parts = new ArrayList<>();
      for (TopicConsumer topic : topics) {
        Rewind rewind = new Rewind(database.jdbi(), nameServers, topic.topic(), topic.name());
        if (!dryRun) {
          rewind.awaitPause(confirmation);
        }
        parts.add(
            new Part(
                topic.topic(),
                rewind,
                target.time == null
                    ? rewind.planToCheckpoints(force)
                    : rewind.planToTime(
                        target.time.before(ZonedDateTime.now(ZoneId.systemDefault())), force)));
      }
      boolean lossRemains = false;
      if (!dryRun) {
        for (Part part : parts) {
          part.rewind().run(part.plan(), operator.operatorWithReason(), force, confirmation);
          lossRemains |= part.rewind().hasOpenLoss();
        }
      }
      long deleted = parts.stream().mapToLong(part -> part.plan().deleted()).sum();
      table(parts).print(out(), output.format());
      printNotes(parts, deleted, lossRemains);
      return deleted > 0 || lossRemains ? ExitCode.DATA : ExitCode.OK;
    } catch (IOException unavailable) {
      throw new ProgramException(
          ErrorCategory.UNAVAILABLE,
          "the consumer group could not be reset (" + unavailable.getMessage() + "); run it again",
          unavailable);
    }
  }

  /** Of the topics that have shared an inbox, only one is still received, so it must be named. */
  private List<TopicConsumer> topics(Jdbi jdbi) {
    List<TopicConsumer> topics = groupOptions.topics(jdbi);
    return topics.size() == groupOptions.names(jdbi).size()
        ? topics
        : List.of(groupOptions.onlyTopic(jdbi));
  }

  private static TopicTable table(List<Part> parts) {
    TopicTable table = new TopicTable(parts.size(), "queue", "next", "target", "again", "deleted");
    for (Part part : parts) {
      for (Rewind.Step step : part.plan().steps()) {
        table.row(
            part.topic(),
            step.queue(),
            step.next(),
            step.target(),
            step.redeliveries(),
            step.deleted());
      }
    }
    return table;
  }

  private void printNotes(List<Part> parts, long deleted, boolean lossRemains) {
    PrintWriter err = err();
    if (dryRun) {
      CONSEQUENCES.lines().forEach(err::println);
    }
    parts.stream()
        .flatMap(part -> part.plan().retentionWarning().stream())
        .distinct()
        .forEach(
            warning -> err.println("warning: " + warning + (force ? "" : "; this needs --force")));
    long beforeInbox = parts.stream().mapToLong(part -> part.plan().beforeInbox()).sum();
    if (beforeInbox > 0) {
      err.println(
          "The rewind stops where the inbox begins, and leaves out "
              + CountText.of(beforeInbox, "earlier message")
              + ". Add --force only if no other consumer has applied any of them.");
    }
    if (deleted > 0) {
      err.println(
          "The broker has already deleted "
              + deleted
              + " of these messages. Send them again from their source.");
    }
    if (lossRemains) {
      err.println(
          "Some lost messages do not come again. "
              + (target.restore ? "To continue without them, run" : "Use --to-restore, or run")
              + " 'worker.jar resume --accept-loss'.");
    }
  }
}
