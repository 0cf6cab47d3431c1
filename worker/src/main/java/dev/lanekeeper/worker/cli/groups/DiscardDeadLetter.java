package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.common.output.OutputFormat;
import dev.lanekeeper.engine.internal.operate.DeadLetters;
import dev.lanekeeper.engine.internal.operate.DiscardAction;
import dev.lanekeeper.engine.internal.operate.GroupOperations;
import dev.lanekeeper.engine.internal.operate.Operator;
import dev.lanekeeper.program.ExitCode;
import dev.lanekeeper.program.output.OutputOptions;
import dev.lanekeeper.program.output.Table;
import java.io.PrintWriter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Marks a dead letter as one that does not need to be applied. */
@Command(
    name = "discard",
    description = {
      "Close a dead letter that does not need to be applied.",
      "",
      "'dead-letters show' still shows it, with the reason, until --inbox-retention has passed. You can also discard the original of a corrected message, as GROUP/POSITION from 'groups show'."
    },
    footer = {
      "  java -jar worker.jar dead-letters discard order-17/3 --reason test",
      "  java -jar worker.jar dead-letters discard order-17/4 --reason \"a copy\""
    })
final class DiscardDeadLetter extends ConsumerGroupCommand {
  @Mixin private OperatorOptions operator = new OperatorOptions();
  @Mixin private OutputOptions output = new OutputOptions();

  @Parameters(paramLabel = "NAME", description = "The name of the dead letter in the list.")
  private String name = "";

  @Override
  public Integer call() throws Exception {
    Operator author = operator.operatorWithReason();
    change(jdbi -> {
      DeadLetters.DeadLetter letter =
          findDeadLetter(jdbi, name).orElseThrow(() -> unknownDeadLetter(jdbi, name));
      return new GroupOperations(jdbi).execute(letter.key(), new DiscardAction(letter), author);
    });
    PrintWriter out = out();
    if (output.format() == OutputFormat.JSON) {
      Table table = new Table("name", "result");
      table.row(name, "discarded");
      table.print(out, output.format());
    } else {
      out.println(name + " is discarded");
    }
    return ExitCode.OK.code();
  }
}
