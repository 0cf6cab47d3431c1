package dev.lanekeeper.producer.released;

import dev.lanekeeper.testing.ReleasedCommandsContract;

class ReleasedCommandsTest extends ReleasedCommandsContract {}
