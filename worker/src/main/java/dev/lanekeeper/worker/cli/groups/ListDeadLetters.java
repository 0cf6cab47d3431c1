package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.core.message.IdText;
import dev.lanekeeper.engine.internal.operate.DeadLetters;
import dev.lanekeeper.engine.internal.store.DeadLetterSummary;
import dev.lanekeeper.program.output.OutputOptions;
import dev.lanekeeper.program.output.Table;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lists dead letters. */
@Command(
    name = "list",
    description = "List the dead letters, the oldest first.",
    footer = {
      "  java -jar worker.jar dead-letters list",
      "  java -jar worker.jar dead-letters list --group shop --output json"
    })
final class ListDeadLetters extends ConsumerGroupCommand {
  @Mixin private OutputOptions output = new OutputOptions();

  @Override
  public Integer call() throws Exception {
    List<DeadLetterSummary> letters = readEach((jdbi, name) -> new DeadLetters(jdbi).list(name));
    Table table = new Table("name", "topic", "id", "why", "attempts", "error");
    for (DeadLetterSummary letter : letters) {
      table.row(
          letter.name(),
          letter.group().topic(),
          IdText.of(letter.dedupKey(), output.format()),
          letter.reason(),
          letter.attempts(),
          letter.lastError().orElse(""));
    }
    return succeed(table, output);
  }
}
