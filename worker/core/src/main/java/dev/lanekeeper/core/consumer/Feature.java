package dev.lanekeeper.core.consumer;

import java.time.Duration;
import java.util.List;

/**
 * Something that joins a consumer without being on the path of its messages. Each start of a
 * consumer has its own instances.
 */
public interface Feature {
  /** Throws if the consumer must not start. No consumer of the process has received yet. */
  default void check() {}

  /** Returns the periodic tasks for a worker that is not started. Called once. */
  default List<Task> tasks(WorkerRuntime worker) {
    return List.of();
  }

  /** Ends the work that the tasks have started. The worker has finished its messages. */
  default void stop(Duration limit) throws InterruptedException {}
}
