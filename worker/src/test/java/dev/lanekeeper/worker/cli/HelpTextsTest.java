package dev.lanekeeper.worker.cli;

import dev.lanekeeper.testing.HelpTextsContract;
import java.util.Optional;

class HelpTextsTest extends HelpTextsContract {
  HelpTextsTest() {
    super(
        arguments -> WorkerCommand.commandLine((_, _) -> Optional.empty(), arguments),
        "--dedup-key|source");
  }
}
