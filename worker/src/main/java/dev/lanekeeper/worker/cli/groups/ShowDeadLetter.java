package dev.lanekeeper.worker.cli.groups;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lanekeeper.core.message.BodyText;
import dev.lanekeeper.engine.internal.operate.DeadLetters;
import dev.lanekeeper.program.ExitCode;
import java.io.PrintWriter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Shows one dead letter. */
@Command(
    name = "show",
    description = "Show a dead letter with its properties and its payload.",
    footer = {
      "  java -jar worker.jar dead-letters show 0A1B2C",
      "  java -jar worker.jar dead-letters show 0A1B2C --topic orders --group shop"
    })
final class ShowDeadLetter extends ConsumerGroupCommand {

  @Parameters(paramLabel = "NAME", description = "The name of the dead letter in the list.")
  private String name = "";

  @Override
  public Integer call() throws Exception {
    DeadLetters.DeadLetter letter =
        read(jdbi -> findDeadLetter(jdbi, name).orElseThrow(() -> unknownDeadLetter(jdbi, name)));
    PrintWriter out = out();
    out.println(BodyText.escapeControls(DeadLetterJson.of(letter).toPrettyString()));
    out.println(BodyText.escapeControls(new String(letter.message().raw().body(), UTF_8)));
    return ExitCode.OK.code();
  }
}
