package dev.lanekeeper.core.process.failure;

import dev.lanekeeper.common.output.CountText;
import dev.lanekeeper.core.config.StoredAdvice;
import dev.lanekeeper.core.store.GroupKey;

/** Thrown if a group has reached its limit of held messages. The message stays in the broker. */
public final class GroupFullException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public GroupFullException(GroupKey key, int held) {
    super(key + " holds " + CountText.of(held, "message") + " already; " + StoredAdvice.GROUP_FULL);
  }
}
