package dev.lanekeeper.worker.runtime;

import dev.lanekeeper.program.jdbc.SqlDatabase;
import dev.lanekeeper.worker.settings.ConsumerSettings;

/**
 * The process in which the engine runs: an application, or {@code worker.jar}. Implementations are
 * thread-safe.
 */
public interface Host {
  /** Returns the database for one consumer, which installs its own commit guard in it. */
  SqlDatabase database(ConsumerSettings settings);

  /** Returns the flags that select the database in suggested commands. */
  String databaseFlags();

  /**
   * Returns whether the process exists only for one consumer. Such a host wraps its own handlers,
   * spells settings as options, needs no consumer group in metrics and thread names, and does not
   * wait for threads.
   */
  boolean isDedicated();

  /** Returns whether the host calls {@link WorkerRuntime#isIdleFor}. */
  boolean stopsWhenIdle();
}
