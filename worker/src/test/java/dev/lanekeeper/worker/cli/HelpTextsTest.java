package dev.lanekeeper.worker.cli;

import dev.lanekeeper.testing.HelpTextsContract;
import java.util.Optional;

class HelpTextsTest extends HelpTextsContract {
  HelpTextsTest() {
    super(() -> WorkerCommand.commandLine((message, handle) -> Optional.empty()), "source");
  }
}
