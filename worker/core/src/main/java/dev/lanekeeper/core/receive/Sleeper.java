package dev.lanekeeper.core.receive;

import java.time.Duration;

/** Blocks the calling thread. Tests replace it to avoid waiting. */
@FunctionalInterface
interface Sleeper {

  void sleep(Duration duration) throws InterruptedException;
}
