package dev.lanekeeper.worker.cli.consumer;

import dev.lanekeeper.core.store.consumer.ConsumerNames;
import dev.lanekeeper.engine.internal.operate.Operator;
import dev.lanekeeper.program.ParentCommand;
import dev.lanekeeper.program.output.OutputOptions;
import dev.lanekeeper.program.output.Table;
import dev.lanekeeper.worker.cli.groups.ConsumerGroupCommand;
import dev.lanekeeper.worker.cli.groups.OperatorOptions;
import dev.lanekeeper.worker.operate.TopicOperations;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The commands for the topics that the database has recorded for a consumer group. */
@Command(
    name = "topics",
    description = "Remove a topic from a consumer group.",
    footer = {
      "  java -jar worker.jar topics remove --help",
      "  java -jar worker.jar topics remove ordres --reason mistyped"
    },
    subcommands = TopicsCommand.RemoveTopic.class)
public final class TopicsCommand extends ParentCommand {
  public TopicsCommand() {
    super("begin with: worker.jar topics remove --help");
  }

  @Command(
      name = "remove",
      description = {
        "Remove a topic that no worker receives and that has nothing waiting.",
        "",
        "Commands and the console then leave it out. Its inbox stays, and nothing changes at the broker. A worker that receives the topic adds it again."
      },
      exitCodeList = {
        "0:The topic is removed.",
        "65:The topic is unknown, the only one, or still in use."
      },
      footer = {
        "  java -jar worker.jar topics remove ordres --reason mistyped",
        "  java -jar worker.jar topics remove refunds --group shop --reason unused"
      })
  static final class RemoveTopic extends ConsumerGroupCommand {
    @Mixin private OutputOptions output = new OutputOptions();
    @Mixin private OperatorOptions operator = new OperatorOptions();

    @Parameters(paramLabel = "TOPIC", description = "The topic to remove.")
    private String topic = "";

    @Override
    public Integer call() throws Exception {
      Operator author = operator.operatorWithReason();
      String group = ConsumerNames.groupOf(consumerGroup());
      Table table = new Table("topic", "state").row(topic, "removed");
      change(jdbi -> new TopicOperations(jdbi, group).remove(topic, author))
          .forEach(other -> table.row(other, "kept"));
      return succeed(table, output);
    }
  }
}
