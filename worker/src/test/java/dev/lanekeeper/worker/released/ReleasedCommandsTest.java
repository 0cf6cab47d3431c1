package dev.lanekeeper.worker.released;

import dev.lanekeeper.testing.ReleasedCommandsContract;

class ReleasedCommandsTest extends ReleasedCommandsContract {}
