package dev.lanekeeper.core.store.deferred;

/**
 * Identifies a deferred message within its group. Immutable.
 *
 * @param position orders the deferred messages of a group
 * @param messageId distinguishes two messages with the same position, which can occur after the
 *     database is restored from a backup
 */
public record DeferredCopy(long position, String messageId) {

  /**
   * The position assumed for a message that comes directly from the broker, which must follow all
   * deferred messages of its group.
   */
  public static final long LAST_POSITION = Long.MAX_VALUE;

  /**
   * The position assumed for a held message, which arrived before all deferred messages of its
   * group.
   */
  public static final long HELD_POSITION = 0;
}
