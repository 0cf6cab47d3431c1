package dev.lanekeeper.worker.cli;

import dev.lanekeeper.common.broker.NameServers;
import dev.lanekeeper.common.output.CountText;
import dev.lanekeeper.engine.internal.operate.NotPossibleException;
import dev.lanekeeper.program.ExitCode;
import dev.lanekeeper.program.output.Table;
import dev.lanekeeper.worker.operate.outbox.OutboxResync;
import dev.lanekeeper.worker.operate.outbox.OutboxResync.Plan;
import dev.lanekeeper.worker.operate.outbox.OutboxResync.Step;
import dev.lanekeeper.worker.operate.outbox.TopicScanner.BrokerScan;
import java.io.IOException;
import java.time.Instant;
import org.jdbi.v3.core.Jdbi;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Makes a restored outbox continue after the sequence numbers that are already in its topic. */
@Command(
    name = "resync",
    description = {
      "Continue each message group after the numbers that were already sent.",
      "",
      "A restored outbox gives out these numbers again, which parks the groups of its consumers. Stop the application and its relay first."
    },
    exitCodeList = {
      "0:The outbox continues after the topic's last numbers.",
      "65:The relay or the application is running, or --resend or --force is needed.",
      "69:A broker or the database is unavailable."
    },
    footer = {
      "  java -jar worker.jar outbox resync --since 02:30 --name-server ns:9876",
      "  java -jar worker.jar outbox resync --config shop.properties --since 02:30"
    })
final class ResyncOutbox extends RestoredOutboxCommand {
  @Option(
      names = "--dry-run",
      fallbackValue = "true",
      description = "Show what would happen to each message group, and change nothing.")
  private boolean dryRun;

  @Option(
      names = "--resend",
      fallbackValue = "true",
      description =
          "Send events again that the relay has sent with wrong numbers since the restore. They get new ids, so consumers must not have applied them.")
  private boolean resend;

  @Option(
      names = "--force",
      fallbackValue = "true",
      description =
          "Continue although a broker may have deleted messages that were sent after the backup. Their groups can still conflict.")
  private boolean force;

  @Override
  ExitCode run(Jdbi jdbi, NameServers nameServers, String topic, Instant since) throws IOException {
    OutboxResync resync = new OutboxResync(jdbi, nameServers, topic);
    if (!dryRun) {
      resync.requireStoppedRelay();
    }
    Plan plan = resync.plan(since);
    print(plan);
    if (dryRun) {
      return ExitCode.OK;
    }
    if (!force && !plan.brokers().stream().allMatch(BrokerScan::isComplete)) {
      throw new NotPossibleException(
          "some messages may be deleted, so nothing was changed; use a later --since, or --force");
    }
    if (!resend && plan.steps().stream().anyMatch(step -> step.resent() > 0)) {
      throw new NotPossibleException(
          "events were already sent with wrong numbers, so nothing was changed; see ops/README.md#a-sender-was-restored, then add --resend");
    }
    resync.run(plan);
    err().println("changed " + CountText.of(plan.steps().size(), "message group"));
    err().println("when the application has caught up, run 'outbox compare' with the same --since");
    return ExitCode.OK;
  }

  private void print(Plan plan) {
    Table table =
        new Table("message_group", "last_sequence", "new_last_sequence", "renumbered", "resent");
    for (Step step : plan.steps()) {
      table.row(
          step.messageGroup(), step.counter(), step.newCounter(), step.renumbered(), step.resent());
    }
    print(table, plan.brokers());
  }
}
