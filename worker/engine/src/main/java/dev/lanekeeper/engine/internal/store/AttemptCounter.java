package dev.lanekeeper.engine.internal.store;

import java.util.Optional;
import org.jdbi.v3.core.Handle;

/**
 * Counts the attempts of one message that has no final result yet. For a message from the broker,
 * {@link Attempts} keeps the count in a separate table. For a held message, the count is in the
 * message's own row.
 */
public interface AttemptCounter {

  /**
   * The recorded attempts of a message.
   *
   * @param started how many attempts were started
   * @param lastError the error of the last failed attempt
   * @param attemptOwner the process that started the last attempt, unless that attempt has ended
   */
  record RecordedAttempts(int started, Optional<String> lastError, AttemptOwner attemptOwner) {}

  RecordedAttempts read(Handle handle);

  /**
   * Records that an attempt is about to start.
   *
   * @param number the number of the attempt, starting at 1
   * @param lastError the error of the previous attempt, which may not be recorded yet
   * @param process the id of the calling process
   */
  void start(Handle handle, int number, Optional<String> lastError, String process);

  void fail(Handle handle, int number, String error, String process);

  /** Removes a started attempt from the count, unless another process has started one since. */
  void release(Handle handle, int number, String process);
}
