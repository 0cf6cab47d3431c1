package dev.lanekeeper.worker.cli;

import static java.util.Objects.requireNonNull;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.broker.NameServers;
import dev.lanekeeper.common.output.CountText;
import dev.lanekeeper.core.schema.Schema;
import dev.lanekeeper.engine.internal.operate.NotPossibleException;
import dev.lanekeeper.program.ExitCode;
import dev.lanekeeper.program.ProgramCommand;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.program.database.DatabaseOptions;
import dev.lanekeeper.program.output.OutputOptions;
import dev.lanekeeper.program.output.Table;
import dev.lanekeeper.worker.config.NameServerOptions;
import dev.lanekeeper.worker.config.PointInTime;
import dev.lanekeeper.worker.operate.outbox.OutboxResync;
import dev.lanekeeper.worker.operate.outbox.OutboxResync.Plan;
import dev.lanekeeper.worker.operate.outbox.OutboxResync.Step;
import dev.lanekeeper.worker.operate.outbox.TopicScanner.BrokerScan;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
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
final class ResyncOutbox extends ProgramCommand {
  private static final int CONNECTIONS = 2;

  @Mixin private DatabaseOptions database = new DatabaseOptions();
  @Mixin private OutputOptions output = new OutputOptions();

  @Option(
      names = "--topic",
      paramLabel = "NAME",
      defaultValue = "ledger",
      description = "The topic to which the outbox sends. Default: ${DEFAULT-VALUE}.")
  private String topic = "ledger";

  @Option(
      names = "--since",
      paramLabel = "TIME",
      required = true,
      converter = PointInTime.Converter.class,
      description =
          "A time before the backup began, such as 02:30 or 2026-05-02T02:30Z. The topic is read from then on. An earlier time only takes longer.")
  private @Nullable PointInTime since;

  @Mixin private NameServerOptions nameServerOptions = new NameServerOptions();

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
  public Integer call() {
    NameServers nameServers = nameServerOptions.nameServers();
    try (Database open = Database.openShared(database.settings(CONNECTIONS, System.getenv()))) {
      new Schema(open).requireCurrent();
      resync(new OutboxResync(open.jdbi(), nameServers, topic));
      return ExitCode.OK.code();
    } catch (NotPossibleException refusal) {
      throw new ProgramException(ErrorCategory.DATA, refusal.getMessage(), refusal);
    } catch (IOException unavailable) {
      throw new ProgramException(
          ErrorCategory.UNAVAILABLE,
          "topic "
              + topic
              + " cannot be read ("
              + unavailable.getMessage()
              + "); nothing was changed",
          unavailable);
    }
  }

  private void resync(OutboxResync resync) throws IOException {
    if (!dryRun) {
      resync.requireStoppedRelay();
    }
    Plan plan =
        resync.plan(requireNonNull(since).before(ZonedDateTime.now(ZoneId.systemDefault())));
    print(plan);
    if (dryRun) {
      return;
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
  }

  private void print(Plan plan) {
    Table table =
        new Table("message_group", "last_sequence", "new_last_sequence", "renumbered", "resent");
    for (Step step : plan.steps()) {
      table.row(
          step.messageGroup(), step.counter(), step.newCounter(), step.renumbered(), step.resent());
    }
    table.print(out(), output.format());
    PrintWriter err = err();
    for (BrokerScan scan : plan.brokers()) {
      err.println(
          "read "
              + CountText.of(scan.messages(), "message")
              + " from broker "
              + scan.broker()
              + (scan.isComplete() ? "" : ", which may have deleted earlier ones"));
    }
  }
}
