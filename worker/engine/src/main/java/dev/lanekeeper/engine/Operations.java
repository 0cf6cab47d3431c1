package dev.lanekeeper.engine;

/**
 * Operator actions on a consumer group. They affect all its processes, and commit independently of
 * the caller's transaction. Each method throws {@link LanekeeperException} if the state does not
 * allow the action, or the database is unavailable. Thread-safe.
 */
public interface Operations {
  /** Pauses the consumer group. Returns before the current messages have finished. */
  void pause();

  /** Resumes the paused consumer group. */
  void resume();

  /** Pauses a message group, so that its new messages are held. */
  void pauseGroup(String messageGroup);

  /** Resumes a paused message group, beginning with its held messages. */
  void resumeGroup(String messageGroup);

  /**
   * Turns the first held message of a parked group into a dead letter. If the group was parked for
   * missing sequence numbers, skips those instead.
   */
  void skipHead(String messageGroup);

  /**
   * Processes the held messages of a parked group in order, and waits for the result.
   *
   * @return false if the group is still parked
   */
  boolean redrive(String messageGroup) throws InterruptedException;
}
