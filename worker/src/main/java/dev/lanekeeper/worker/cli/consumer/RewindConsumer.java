package dev.lanekeeper.worker.cli.consumer;

import dev.lanekeeper.common.ExitCode;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.broker.NameServers;
import dev.lanekeeper.engine.internal.operate.Rewind;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.program.output.OutputOptions;
import dev.lanekeeper.program.output.Table;
import dev.lanekeeper.worker.cli.groups.ConsumerGroupCommand;
import dev.lanekeeper.worker.cli.groups.OperatorOptions;
import dev.lanekeeper.worker.config.NameServerOptions;
import dev.lanekeeper.worker.config.PointInTime;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.ZonedDateTime;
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
      "Pause the workers first. The inbox skips messages that the database knows."
    },
    exitCodeList = {
      "0:All messages come again.",
      "65:The workers are not paused, --force is needed, or some lost messages do not come again.",
      "69:A broker is missing or unavailable."
    },
    footer = {
      "  java -jar worker.jar rewind --to-restore --dry-run --name-server ns:9876",
      "  java -jar worker.jar rewind --to 14:30 --name-server ns:9876 --reason fire"
    })
public final class RewindConsumer extends ConsumerGroupCommand {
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
          "Rewind to a time before the workers' --inbox-retention. Messages without a sequence number are then applied twice.")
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
            "Receive all messages again that were processed after the backup was made, or that the replica did not get.")
    private boolean restore;
  }

  @Override
  public Integer call() throws Exception {
    NameServers nameServers = nameServerOptions.nameServers();
    return groupOptions.run(database -> rewind(database, nameServers)).code();
  }

  private ExitCode rewind(Database database, NameServers nameServers) {
    Rewind rewind = new Rewind(database.jdbi(), nameServers, groupOptions.topic(), consumerGroup());
    try {
      Rewind.Plan plan =
          target.time == null
              ? rewind.planToCheckpoints()
              : rewind.planToTime(target.time.before(ZonedDateTime.now()));
      if (!dryRun) {
        rewind.run(plan, operator.operatorWithReason(), force);
      }
      boolean lossRemains = !dryRun && rewind.hasOpenLoss();
      print(plan, lossRemains);
      return plan.deleted() > 0 || lossRemains ? ExitCode.DATA : ExitCode.OK;
    } catch (IOException unavailable) {
      throw new ProgramException(
          ExitCode.UNAVAILABLE,
          "the consumer group could not be reset (" + unavailable.getMessage() + "); run it again",
          unavailable);
    }
  }

  private void print(Rewind.Plan plan, boolean lossRemains) {
    Table table = new Table("queue", "next", "target", "again", "deleted");
    plan.steps()
        .forEach(
            step ->
                table.row(
                    step.queue(), step.next(), step.target(), step.redeliveries(), step.deleted()));
    table.print(out(), output.format());
    PrintWriter err = err();
    if (dryRun) {
      CONSEQUENCES.lines().forEach(err::println);
    }
    plan.retentionWarning()
        .ifPresent(
            warning -> err.println("warning: " + warning + (force ? "" : "; this needs --force")));
    if (plan.deleted() > 0) {
      err.println(
          "The broker has already deleted "
              + plan.deleted()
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
