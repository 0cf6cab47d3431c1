package dev.lanekeeper.engine;

import java.time.Duration;
import java.util.Optional;

/**
 * A snapshot of one topic's unsent messages in the outbox. It covers all processes that use the
 * database. Immutable.
 */
public interface OutboxHealth {
  /** Returns the topic to which the messages are addressed. */
  String topic();

  /** Returns the number of unsent messages. */
  long unsent();

  /** Returns the time since the oldest unsent message was written. */
  Duration oldestAge();

  /**
   * Returns the number of sends that have failed after their retries. It is 0 again once the
   * messages that were waiting at the last failure have been sent.
   */
  long failedSends();

  /** Returns the reason for the last of the {@link #failedSends}. */
  Optional<String> lastError();

  /** Returns whether the oldest message has waited for a minute. */
  boolean isStuck();
}
