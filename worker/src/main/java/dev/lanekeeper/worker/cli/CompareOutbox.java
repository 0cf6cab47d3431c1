package dev.lanekeeper.worker.cli;

import dev.lanekeeper.common.broker.NameServers;
import dev.lanekeeper.common.output.CountText;
import dev.lanekeeper.program.ExitCode;
import dev.lanekeeper.program.output.Table;
import dev.lanekeeper.worker.operate.outbox.LostEvents;
import dev.lanekeeper.worker.operate.outbox.OutboxEvent;
import dev.lanekeeper.worker.operate.outbox.TopicScanner.BrokerScan;
import java.io.IOException;
import java.time.Instant;
import org.jdbi.v3.core.Jdbi;
import picocli.CommandLine.Command;

/** Lists the events that consumers have, and that a restored sender has not repeated. */
@Command(
    name = "compare",
    description = {
      "List the sent events that a restored outbox has not repeated, or repeated with another body.",
      "",
      "Consumers keep these events, so their groups need a correction. Run it when the application has caught up. It changes nothing."
    },
    exitCodeList = {
      "0:The outbox has every event of the topic.",
      "65:Events are listed, or a broker may have deleted some.",
      "69:A broker or the database is unavailable."
    },
    footer = {
      "  java -jar worker.jar outbox compare --since 02:30 --name-server ns:9876",
      "  java -jar worker.jar outbox compare --config shop.properties --since 02:30"
    })
final class CompareOutbox extends RestoredOutboxCommand {

  @Override
  ExitCode run(Jdbi jdbi, NameServers nameServers, String topic, Instant since) throws IOException {
    LostEvents.Report report = new LostEvents(jdbi, nameServers, topic).find(since);
    Table table = new Table("message_group", "sequence", "id", "finding");
    for (LostEvents.Finding finding : report.findings()) {
      OutboxEvent event = finding.event();
      table.row(
          event.messageGroup(),
          event.sequence(),
          event.key().toString(),
          finding.hasOtherBody() ? "other body" : "not repeated");
    }
    print(table, report.brokers());
    long groups =
        report.findings().stream().map(it -> it.event().messageGroup()).distinct().count();
    if (groups > 0) {
      err()
          .println(
              "consumers have events of "
                  + CountText.of(groups, "message group")
                  + " that this database does not; see ops/README.md#correct-what-was-not-repeated");
      return ExitCode.DATA;
    }
    if (!report.brokers().stream().allMatch(BrokerScan::isComplete)) {
      err().println("some messages may be deleted, so this list may be incomplete");
      return ExitCode.DATA;
    }
    err().println("the outbox has every event that was read");
    return ExitCode.OK;
  }
}
