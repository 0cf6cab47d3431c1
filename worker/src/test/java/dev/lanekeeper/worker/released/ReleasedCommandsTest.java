package dev.lanekeeper.worker.released;

import dev.lanekeeper.program.testing.ReleasedCommandsContract;
import dev.lanekeeper.worker.cli.WorkerCommand;
import java.io.IOException;
import java.util.Optional;

class ReleasedCommandsTest extends ReleasedCommandsContract {
  ReleasedCommandsTest() throws IOException {
    super(
        WorkerCommand.line((message, handle) -> Optional.empty()),
        ReleasedDatabase.SCHEMA_8.resource("commands.txt"));
  }

  /** Still 1 with every handler of that version: none could say that it shares transactions. */
  @Override
  protected boolean isReplaced(String line) {
    return line.endsWith("--messages-per-transaction=VALUE (1)");
  }
}
