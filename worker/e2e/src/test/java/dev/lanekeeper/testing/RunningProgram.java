package dev.lanekeeper.testing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.core.telemetry.LogEvent;
import java.time.Duration;
import org.awaitility.Awaitility;

/**
 * A program that runs in the background, as a {@link JavaProcess} or an {@link InProcessWorker}.
 */
public interface RunningProgram extends AutoCloseable {
  /** Waits for the program to end, and fails if it exceeds the limit. */
  ProgramResult await(Duration limit) throws InterruptedException;

  boolean isAlive();

  /** Requests a stop, as SIGTERM does. */
  void terminate();

  String stdout();

  String stderr();

  /** Returns how often a worker has logged an event. */
  long count(LogEvent event);

  /** Waits until a worker has logged an event, and fails at once if it has ended without it. */
  default void awaitEvent(Duration limit, LogEvent event) {
    Awaitility.await()
        .atMost(limit)
        .untilAsserted(() -> assertThat(!isAlive() || count(event) > 0).as(this::stderr).isTrue());
    assertThat(count(event)).as(() -> event + " in:\n" + stderr()).isPositive();
  }

  /**
   * Waits until standard error has all of these texts. Use it to test what a line says, and {@link
   * #awaitEvent} to wait for a state.
   */
  default void awaitLog(Duration limit, String... texts) {
    Awaitility.await().atMost(limit).untilAsserted(() -> assertThat(stderr()).contains(texts));
  }

  /** Ends the program if it still runs. */
  @Override
  void close();
}
