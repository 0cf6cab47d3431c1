package dev.lanekeeper.worker.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.program.Program;
import dev.lanekeeper.worker.cli.WorkerCommand;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Map;

/** Runs {@code worker.jar} in this process, as it is called from a shell. */
final class WorkerRun {
  private WorkerRun() {}

  /** Expects this exit code, and returns what the command printed. */
  static String of(int exitCode, MessageHandler ledger, String... command) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    assertThat(
            new Program(Map.of(), new PrintWriter(out), new PrintWriter(err))
                .run(WorkerCommand.commandLine(ledger), command))
        .as(() -> String.join(" ", command) + "\n" + err)
        .isEqualTo(exitCode);
    return out.toString();
  }
}
