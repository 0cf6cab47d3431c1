package dev.lanekeeper.worker.released;

import dev.lanekeeper.testing.ReleasedCommandsContract;

class ReleasedCommandsTest extends ReleasedCommandsContract {
  ReleasedCommandsTest() {
    super("--admin-endpoint", "--watchdog", "rule_kept");
  }
}
