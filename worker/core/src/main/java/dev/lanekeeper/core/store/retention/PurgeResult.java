package dev.lanekeeper.core.store.retention;

/**
 * The numbers of expired rows that were deleted in one chunk. Immutable.
 *
 * @param inboxRows inbox rows of applied, stale and ignored messages
 * @param groups ended and idle message groups
 * @param effects records of completed calls to external services
 * @param moreMayFollow whether another chunk may find more rows
 */
public record PurgeResult(int inboxRows, int groups, int effects, boolean moreMayFollow) {
  public static final PurgeResult EMPTY = new PurgeResult(0, 0, false);

  PurgeResult(int inboxRows, int groups, boolean moreMayFollow) {
    this(inboxRows, groups, 0, moreMayFollow);
  }

  public boolean isEmpty() {
    return inboxRows + groups + effects == 0;
  }

  public PurgeResult plus(PurgeResult next) {
    return new PurgeResult(
        inboxRows + next.inboxRows,
        groups + next.groups,
        effects + next.effects,
        next.moreMayFollow);
  }
}
