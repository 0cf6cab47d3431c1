package dev.lanekeeper.worker.cli.consumer;

import dev.lanekeeper.core.store.consumer.KnownBroker;
import dev.lanekeeper.core.store.consumer.TopicConsumer;
import dev.lanekeeper.engine.internal.operate.Operator;
import dev.lanekeeper.program.ParentCommand;
import dev.lanekeeper.program.output.OutputOptions;
import dev.lanekeeper.program.output.Table;
import dev.lanekeeper.worker.cli.groups.ConsumerGroupCommand;
import dev.lanekeeper.worker.cli.groups.OperatorOptions;
import dev.lanekeeper.worker.operate.BrokerOperations;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Jdbi;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/**
 * Lists the RocketMQ brokers that workers have seen, and lets an operator retire a broker that will
 * not return, so that workers stop waiting for it.
 */
@Command(
    name = "brokers",
    description = "List the brokers that the workers know, and retire missing ones.",
    footer = {
      "  java -jar worker.jar brokers list",
      "  java -jar worker.jar brokers retire broker-b --reason \"scaled in\""
    },
    subcommands = {BrokersCommand.ListBrokers.class, BrokersCommand.RetireBroker.class})
public final class BrokersCommand extends ParentCommand {

  public BrokersCommand() {
    super("begin with: worker.jar brokers list");
  }

  private static Table table(List<KnownBroker> brokers) {
    Table table = new Table("topic", "broker", "state", "missing_since");
    for (KnownBroker broker : brokers) {
      table.row(
          broker.topic(),
          broker.name(),
          broker.isMissing() ? "missing" : "present",
          broker.missingSince().map(Instant::toString).orElse(""));
    }
    return table;
  }

  @Command(
      name = "list",
      description = "List the brokers of a consumer group, as the workers last saw them.",
      footer = {
        "  java -jar worker.jar brokers list",
        "  java -jar worker.jar brokers list --group shop --output json"
      })
  static final class ListBrokers extends ConsumerGroupCommand {
    @Mixin private OutputOptions output = new OutputOptions();

    @Override
    public Integer call() throws Exception {
      List<KnownBroker> brokers = readEach((jdbi, name) -> new BrokerOperations(jdbi, name).list());
      return succeed(table(brokers), output);
    }
  }

  @Command(
      name = "retire",
      description = {
        "Stop waiting for a broker that will not return.",
        "",
        "Its alert ends, and gap time counts again. Send its undelivered messages again from their source. A broker that serves the topic again becomes known again."
      },
      exitCodeList = {"0:The broker is retired.", "65:The broker is not known."},
      footer = {
        "  java -jar worker.jar brokers retire broker-b --reason \"scaled in\"",
        "  java -jar worker.jar brokers retire broker-b --topic orders --reason fire"
      })
  static final class RetireBroker extends ConsumerGroupCommand {
    @Mixin private OutputOptions output = new OutputOptions();
    @Mixin private OperatorOptions operator = new OperatorOptions();

    @Parameters(paramLabel = "BROKER", description = "The name of the broker.")
    private String broker = "";

    @Override
    public Integer call() throws Exception {
      Operator author = operator.operatorWithReason();
      return change(jdbi -> {
        List<KnownBroker> remaining = new ArrayList<>();
        for (TopicConsumer topic : topics(jdbi)) {
          BrokerOperations brokers = new BrokerOperations(jdbi, topic.name());
          brokers.retire(topic.topic(), broker, author);
          remaining.addAll(brokers.list());
        }
        return succeed(table(remaining), output);
      });
    }

    /** Returns the selected topics that miss the broker, or else the only one that knows it. */
    private List<TopicConsumer> topics(Jdbi jdbi) {
      List<TopicConsumer> missing =
          groupOptions.topics(jdbi).stream()
              .filter(topic -> find(jdbi, topic).filter(KnownBroker::isMissing).isPresent())
              .toList();
      return missing.isEmpty()
          ? List.of(
              groupOptions.topicWith(
                  jdbi, "a broker " + broker, topic -> find(jdbi, topic).isPresent()))
          : missing;
    }

    private Optional<KnownBroker> find(Jdbi jdbi, TopicConsumer topic) {
      return new BrokerOperations(jdbi, topic.name())
          .list().stream()
              .filter(known -> known.topic().equals(topic.topic()) && known.name().equals(broker))
              .findFirst();
    }
  }
}
