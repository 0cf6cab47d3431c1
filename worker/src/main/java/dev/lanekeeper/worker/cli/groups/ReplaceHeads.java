package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.output.OutputFormat;
import dev.lanekeeper.core.store.consumer.TopicConsumer;
import dev.lanekeeper.engine.internal.operate.BlockedGroups;
import dev.lanekeeper.engine.internal.operate.Operator;
import dev.lanekeeper.program.ExitCode;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.program.output.OutputOptions;
import dev.lanekeeper.program.output.Table;
import dev.lanekeeper.worker.operate.HeadReplacements;
import dev.lanekeeper.worker.operate.SelectedGroups;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Corrects many parked groups at once: replaces the payload of each group's first held message with
 * the matching record of a corrected ledger file.
 */
@Command(
    name = "replace-heads",
    description = {
      "Correct the first messages of many parked groups from a corrected ledger.",
      "",
      "A record replaces the first message of its order if it has the same sequence number. All other records are ignored. Nothing is written if one record is wrong."
    },
    exitCodeList = {
      "0:All changes were written, or there were none.",
      "65:A record is wrong, or a group changed meanwhile."
    },
    footer = {
      "  java -jar worker.jar groups replace-heads --from new.jsonl --reason bug --dry-run",
      "  java -jar worker.jar groups replace-heads --from new.jsonl --reason bug"
    })
final class ReplaceHeads extends ConsumerGroupCommand {
  @Mixin private OperatorOptions operator = new OperatorOptions();
  @Mixin private OutputOptions output = new OutputOptions();

  @Option(
      names = "--from",
      paramLabel = "FILE",
      required = true,
      description =
          "The corrected ledger in JSON Lines, as 'producer-tool.jar replay' reads it. It can contain other records too.")
  private Path file = Path.of("");

  @Option(
      names = "--dry-run",
      fallbackValue = "true",
      description = "Only check the ledger and show each change.")
  private boolean dryRun;

  @Override
  public Integer call() throws Exception {
    Operator author = operator.operatorWithReason();
    return groupOptions.run(database -> replace(database, author));
  }

  private Integer replace(Database database, Operator author) {
    TopicConsumer topic = groupOptions.onlyTopic(database.reading());
    HeadReplacements heads = new HeadReplacements(database.jdbi(), hints());
    List<HeadReplacements.Replacement> replacements;
    try {
      replacements = heads.check(topic.name(), topic.topic(), file);
    } catch (IOException failure) {
      throw new ProgramException(ErrorCategory.IO, "cannot read " + file, failure);
    }
    if (replacements.isEmpty()) {
      err().println(file + " changes the first message of no parked group");
    }
    List<SelectedGroups.Result> results =
        dryRun
            ? replacements.stream()
                .map(head -> new SelectedGroups.Result(head.group().key(), true, "checked"))
                .toList()
            : heads.replace(replacements, author);
    print(topic, replacements, results);
    boolean isDone = results.stream().allMatch(SelectedGroups.Result::isDone);
    return (isDone ? ExitCode.OK : ExitCode.DATA).code();
  }

  private void print(
      TopicConsumer topic,
      List<HeadReplacements.Replacement> replacements,
      List<SelectedGroups.Result> results) {
    Table table = new Table("line", "id", "old", "new", "result");
    for (int i = 0; i < results.size(); i++) {
      HeadReplacements.Replacement head = replacements.get(i);
      table.row(
          head.line(),
          head.head(),
          head.change().before(),
          head.change().after(),
          results.get(i).text());
    }
    table.print(out(), output.format());
    if (!dryRun && !results.isEmpty() && output.format() == OutputFormat.TABLE) {
      out()
          .println(
              "\nTo process them:\n  "
                  + hints()
                      .topic("groups redrive", topic.key(""))
                      .flags("--all-parked")
                      .option("--error-like", BlockedGroups.CORRECTED));
    }
  }
}
