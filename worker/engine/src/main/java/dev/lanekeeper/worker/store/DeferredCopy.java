package dev.lanekeeper.worker.store;

/**
 * Identifies a deferred message within its group. Immutable.
 *
 * @param position orders the deferred messages of a group
 * @param messageId distinguishes the rows if a restored database assigns the position again
 */
public record DeferredCopy(long position, String messageId) {

  /** The position of a message that is not deferred, and therefore follows all deferred ones. */
  public static final long LAST_POSITION = Long.MAX_VALUE;

  /** The position of held messages, which arrived before all deferred ones. */
  static final long HELD_POSITION = 0;
}
