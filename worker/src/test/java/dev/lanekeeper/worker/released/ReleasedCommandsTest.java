package dev.lanekeeper.worker.released;

import dev.lanekeeper.testing.ReleasedCommandsContract;
import dev.lanekeeper.worker.cli.WorkerCommand;
import java.io.IOException;
import java.util.Optional;

class ReleasedCommandsTest extends ReleasedCommandsContract {
  ReleasedCommandsTest() throws IOException {
    super(
        WorkerCommand.commandLine((message, handle) -> Optional.empty()),
        ReleasedDatabase.SCHEMA_8.resource("commands.txt"));
  }

  /** The default is still 1 for that version's handlers, which cannot opt in to sharing. */
  @Override
  protected boolean isReplaced(String line) {
    return line.endsWith("--messages-per-transaction=VALUE (1)");
  }
}
