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

  /**
   * The first default is still 1 for that version's handlers, which cannot opt in to sharing. The
   * second has fallen, which only shortens the wait after a crash.
   */
  @Override
  protected boolean isReplaced(String line) {
    return line.endsWith("--messages-per-transaction=VALUE (1)")
        || line.endsWith("--invisible-time=VALUE (30s)");
  }
}
