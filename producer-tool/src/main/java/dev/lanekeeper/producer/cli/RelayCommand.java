package dev.lanekeeper.producer.cli;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.StopSignal;
import dev.lanekeeper.common.broker.ClientStart;
import dev.lanekeeper.common.broker.NameServers;
import dev.lanekeeper.common.broker.Tls;
import dev.lanekeeper.common.output.CountText;
import dev.lanekeeper.common.send.ClassicSenders;
import dev.lanekeeper.common.send.MessageSender;
import dev.lanekeeper.common.send.SendPolicy;
import dev.lanekeeper.outbox.PageSender;
import dev.lanekeeper.outbox.Relay;
import dev.lanekeeper.outbox.RelayCounts;
import dev.lanekeeper.outbox.RelaySettings;
import dev.lanekeeper.program.ExitCode;
import dev.lanekeeper.program.ProgramCommand;
import dev.lanekeeper.program.broker.BrokerOptions;
import dev.lanekeeper.program.database.DatabaseOptions;
import dev.lanekeeper.program.output.OutputOptions;
import dev.lanekeeper.program.output.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code relay}: sends the rows of the outbox table to a topic. */
@Command(
    name = "relay",
    resourceBundle = "dev.lanekeeper.producer.cli.relay-help",
    description = {
      "Send the messages that applications have written to the outbox table.",
      "",
      "This command sends the rows of one topic. The rows of each message group are sent in the order in which they were committed, and are marked as sent after the broker has confirmed them. If several relays run for one topic, one is active and the others wait.",
      "",
      "On SIGTERM, the relay finishes the current rows and exits. A second signal stops it immediately."
    },
    exitCodeList = {
      "0:The relay was stopped or was idle.",
      "65:Some rows cannot be sent, or wait for a missing number.",
      "69:The broker or the database is unavailable.",
      "78:The topic, the credentials or the database are wrong."
    },
    footer = {
      "  java -jar producer-tool.jar relay --db jdbc:postgresql://db/a --db-user a",
      "  java -jar producer-tool.jar relay --topic orders --until-idle 1m"
    })
final class RelayCommand extends ProgramCommand {
  /** The size of the database pool. The relay never uses two connections at once. */
  private static final int CONNECTIONS = 1;

  @Mixin private BrokerOptions broker = new BrokerOptions();
  @Mixin private DatabaseOptions database = new DatabaseOptions();
  @Mixin private RelayOptions options = new RelayOptions();
  @Mixin private OutputOptions output = new OutputOptions();

  @Override
  public Integer call() throws InterruptedException {
    SendPolicy policy = options.policy();
    RelaySettings settings = options.settings();
    StopSignal stop = new StopSignal();
    stop.install();
    ClientStart start =
        ClientStart.ofProducer(
            options.nameServer().map(broker::to).orElse(broker), options.topic());
    RelayCounts counts;
    try (ReconnectingOutbox outbox =
        new ReconnectingOutbox(database.settings(CONNECTIONS, System.getenv()))) {
      outbox.requireOutbox();
      try (MessageSender sender = connect(start)) {
        Relay relay =
            new Relay(
                outbox,
                new PageSender(sender, policy, sender.maxBodyBytes(), stop::isRequested),
                start,
                settings,
                UUID.randomUUID().toString(),
                stop,
                System::nanoTime);
        relay.run();
        counts = relay.counts();
      }
    }
    new Table("sent", "takeovers", "standing_groups", "waiting_groups")
        .row(counts.sent(), counts.takeovers(), counts.blockedGroups(), counts.waitingGroups())
        .print(out(), output.format());
    // After a stop signal, a missing sequence number is not an error: the transaction that writes
    // it may be about to commit.
    requireNothingLeft(counts, stop.isRequested() ? 0 : counts.waitingGroups());
    return ExitCode.OK.code();
  }

  private MessageSender connect(ClientStart start) {
    if (options.nameServer().isEmpty()) {
      return TracedSender.start(broker, start);
    }
    broker.requireTlsDecision(start.endpoints());
    ClientConfiguration client = broker.clientConfiguration();
    NameServers nameServers =
        new NameServers(
            start.endpoints(),
            client.getCredentialsProvider(),
            Tls.of(client),
            client.getNamespace());
    return TracedSender.start(spans ->
        ClassicSenders.load().sender(nameServers, client, start, options.selector(), spans));
  }

  /**
   * Throws if a message group is blocked by a row that cannot be sent, or waits for a missing
   * sequence number, so that the user notices the group.
   */
  static void requireNothingLeft(RelayCounts counts, long waiting) {
    List<String> left = new ArrayList<>();
    if (counts.blockedGroups() > 0) {
      left.add(
          String.format(
              Locale.ROOT,
              "blocked by a row that cannot be sent: %s; correct these rows",
              CountText.of(counts.blockedGroups(), "message group")));
    }
    if (waiting > 0) {
      left.add(
          String.format(
              Locale.ROOT,
              "waiting for a missing sequence number: %s, the first for %d; write the missing"
                  + " rows. The query in sql/README.md lists the groups",
              CountText.of(waiting, "message group"),
              counts.firstMissing()));
    }
    if (!left.isEmpty()) {
      throw new ProgramException(ErrorCategory.DATA, String.join("; ", left));
    }
  }
}
