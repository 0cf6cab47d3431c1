package dev.lanekeeper.worker.released;

import dev.lanekeeper.testing.ReleasedCommandsContract;

class ReleasedCommandsTest extends ReleasedCommandsContract {
  ReleasedCommandsTest() {
    super(
        "--admin-endpoint",
        "--watchdog",
        "client_rebuilt",
        "lanekeeper_client_rebuilt_total",
        "new_database",
        "queue_start_skipped",
        "rule_kept");
  }
}
