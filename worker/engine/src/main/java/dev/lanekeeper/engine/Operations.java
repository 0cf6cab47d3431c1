package dev.lanekeeper.engine;

import java.util.List;
import java.util.Optional;

/**
 * Operator queries and actions on a consumer group. Actions affect all its processes, and commit
 * independently of the caller's transaction. Each method throws {@link LanekeeperException} if the
 * state does not allow the action, or the database is unavailable. Thread-safe.
 */
public interface Operations {
  /**
   * Reads the parked message groups, those that have waited longest first.
   *
   * @param limit the maximum number of groups, at least 1
   */
  List<ParkedGroupDetails> parkedGroups(int limit);

  /** Reads a message group if it is parked. */
  Optional<ParkedGroupDetails> parkedGroup(String messageGroup);

  /** Reads the body of the message that blocks a group; empty unless the group is parked. */
  Optional<byte[]> payload(String messageGroup);

  /** Pauses the consumer group. Returns before the current messages have finished. */
  void pause();

  /** Resumes the paused consumer group. */
  void resume();

  /**
   * Resumes a consumer group that has paused because the database lacks acknowledged messages, and
   * continues without them. That is right if another listener has applied them.
   */
  void acceptLoss();

  /** Pauses a message group, so that its new messages are held. */
  void pauseGroup(String messageGroup);

  /**
   * Resumes a paused message group, beginning with its held messages. If the first of them was
   * given up, the group is parked again, and needs a redrive.
   */
  void resumeGroup(String messageGroup);

  /**
   * Turns the first held message of a parked group into a dead letter. If the group was parked for
   * missing sequence numbers, skips those instead. A paused group loses its first held message too,
   * and stays paused; but not if it has a gap, or that message has a conflict, may be partly
   * applied, or has a call with an unknown outcome.
   *
   * <p>Skips only if the expected message blocks the group. A repeated call therefore cannot skip
   * the next message.
   *
   * @param eventId the group's {@link ParkedGroupDetails#eventId}
   * @return a description of what was skipped
   */
  String skipHead(String messageGroup, String eventId);

  /**
   * Processes the held messages of a parked group in order, and waits for the result. That has the
   * reason if the group is still parked.
   */
  RedriveResult redriveWithResult(String messageGroup) throws InterruptedException;

  /**
   * Redrives all parked groups, several at a time, and waits for the result. A group that fails
   * again does not stop the others. Groups with a partly applied or a reordered message are left
   * out, and {@link RedriveResult#problem} names them.
   */
  RedriveResult redriveAll() throws InterruptedException;

  /**
   * Tries each dead letter once, and waits for the result. They are applied out of order, because
   * their groups have continued without them. Those that may be partly applied are left out, and
   * {@link RedriveResult#problem} names them.
   */
  RedriveResult replayDeadLetters() throws InterruptedException;
}
