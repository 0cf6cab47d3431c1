package dev.lanekeeper.producer.released;

import dev.lanekeeper.producer.cli.ProducerTool;
import dev.lanekeeper.testing.ReleasedCommandsContract;
import java.io.IOException;

class ReleasedCommandsTest extends ReleasedCommandsContract {
  ReleasedCommandsTest() throws IOException {
    super(ProducerTool.commandLine(), ReleasedReplayTest.released("commands.txt"));
  }
}
