package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.core.message.ErrorText;
import dev.lanekeeper.core.message.IdText;
import dev.lanekeeper.engine.internal.operate.DeadLetters;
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
    List<DeadLetters.DeadLetter> letters =
        readEach((jdbi, name) -> new DeadLetters(jdbi).list(name));
    Table table = new Table("name", "topic", "id", "why", "attempts", "error");
    for (DeadLetters.DeadLetter letter : letters) {
      table.row(
          letter.name(),
          letter.key().topic(),
          IdText.of(letter.dedupKey(), output.format()),
          letter.message().reason().label(),
          letter.message().attempts(),
          letter.message().lastError().map(ErrorText::brief).orElse(""));
    }
    return succeed(table, output);
  }
}
