package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.engine.internal.operate.DeadLetters;
import dev.lanekeeper.program.ExitCode;
import java.util.ArrayList;
import java.util.List;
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

  /**
   * An export of up to this many characters is printed after the database is closed. Its reader can
   * then run commands on an embedded database, which only one process can open.
   */
  private static final int MAX_BUFFERED = 16_000_000;

  private final List<String> buffer = new ArrayList<>();
  private long exported;

  @Override
  public Integer call() throws Exception {
    groupOptions.read(
        spec,
        database -> {
          DeadLetters letters = new DeadLetters(database.reading());
          for (String name : groupOptions.names(database.reading())) {
            letters.forEach(name, letter -> add(DeadLetterJson.of(letter).toString()));
          }
          return exported;
        });
    flush();
    return ExitCode.OK.code();
  }

  private void add(String line) {
    buffer.add(line);
    exported += line.length();
    if (exported > MAX_BUFFERED) {
      flush();
    }
  }

  private void flush() {
    buffer.forEach(out()::println);
    buffer.clear();
  }
}
