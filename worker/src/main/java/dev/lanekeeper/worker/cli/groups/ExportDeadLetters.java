package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.engine.internal.operate.DeadLetters;
import dev.lanekeeper.program.ExitCode;
import picocli.CommandLine.Command;

/** Exports dead letters as JSON Lines. */
@Command(
    name = "export",
    description = "Write all dead letters to standard output, one JSON object per line.",
    footer = {
      "  java -jar worker.jar dead-letters export",
      "  java -jar worker.jar dead-letters export --group shop"
    })
final class ExportDeadLetters extends ConsumerGroupCommand {

  @Override
  public Integer call() throws Exception {
    return groupOptions.read(
        spec,
        database -> {
          DeadLetters letters = new DeadLetters(database.reading());
          for (String name : groupOptions.names(database.reading())) {
            letters.forEach(name, letter -> out().println(DeadLetterJson.of(letter)));
          }
          return ExitCode.OK.code();
        });
  }
}
