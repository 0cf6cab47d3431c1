package dev.lanekeeper.engine.internal.operate.request;

import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.group.GroupState;
import dev.lanekeeper.core.store.group.MessageGroup;
import java.util.Optional;
import java.util.OptionalLong;
import org.jdbi.v3.core.Handle;

/**
 * An item of a request that this process has claimed, with its progress. Not thread-safe: a
 * handler's thread owns it during a step, and the {@link RequestExecution} between steps.
 */
final class ClaimedItem {
  /** Thrown if the claim has expired, and another process has taken the item over. */
  static final class ClaimLostException extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  private final Request request;
  private final ItemRows rows;
  private final ItemRows.Row claimed;
  private final String owner;
  private final BatchSizes batchSizes = new BatchSizes();
  private boolean isStarted;
  private OptionalLong actionNumber;
  private int processed;
  private int unsavedMessages;
  private int waits;
  private volatile int crashes;
  private boolean isReleased;
  private Optional<ItemResult> result = Optional.empty();

  ClaimedItem(Request request, ItemRows rows, ItemRows.Row row, String owner) {
    this.request = request;
    this.rows = rows;
    this.claimed = row;
    this.owner = owner;
    this.isStarted = row.isStarted();
    this.actionNumber = row.actionNumber();
    this.processed = row.processed();
    boolean hasOwnerDied = isStarted && !row.owner().orElse(owner).equals(owner);
    this.crashes = row.crashes() + (hasOwnerDied ? 1 : 0);
    if (crashes > 0) {
      batchSizes.afterCrash();
    }
  }

  Request request() {
    return request;
  }

  int position() {
    return claimed.position();
  }

  GroupKey group() {
    return claimed.item().group();
  }

  /** Returns the {@link RequestItem#target}. */
  String target() {
    return claimed.item().target();
  }

  boolean isStarted() {
    return isStarted;
  }

  /**
   * Returns whether the item was started under an earlier claim, whose process may have crashed.
   */
  boolean isResumed() {
    return claimed.isStarted();
  }

  /** Records that the item has started, or throws if another process has taken it over. */
  void start(Handle handle, OptionalLong action) {
    if (!rows.start(handle, position(), owner, action)) {
      throw new ClaimLostException();
    }
    handle.afterCommit(() -> {
      isStarted = true;
      actionNumber = action;
    });
  }

  OptionalLong actionNumber() {
    return actionNumber;
  }

  int processed() {
    return processed;
  }

  BatchSizes batchSizes() {
    return batchSizes;
  }

  /** Counts processed messages. The count is stored before the item's next step. */
  void countMessages(int messages) {
    processed += messages;
    unsavedMessages += messages;
    batchSizes.settled(messages);
    waits = 0;
    crashes = 0;
  }

  /** Counts a message in the transaction that applies it. */
  void countMessage(Handle handle) {
    rows.countMessage(handle, position());
    handle.afterCommit(() -> countMessages(1));
  }

  /** Returns whether the database has counted a message of this unfinished item. */
  boolean hasStoredProgress(Handle handle) {
    return rows.open(handle, position(), position() + 1).stream()
        .anyMatch(row -> row.processed() > 0);
  }

  /** Returns how many messages were counted since the last call. */
  int takeUnsavedMessages() {
    int messages = unsavedMessages;
    unsavedMessages = 0;
    return messages;
  }

  /** Counts a step that must be repeated, and returns their number for the current message. */
  int countWait() {
    return ++waits;
  }

  /**
   * Returns how many processes have died since the item last advanced. Any thread may call this.
   */
  int crashes() {
    return crashes;
  }

  /**
   * Sets the result, and releases the item.
   *
   * @param group empty if the group has ended and was purged
   */
  void finish(ItemOutcome outcome, Optional<MessageGroup> group) {
    result =
        Optional.of(
            new ItemResult(
                claimed.item(),
                outcome,
                processed,
                group.map(MessageGroup::heldCount).orElse(0),
                group.map(MessageGroup::state).orElse(GroupState.ENDED)));
    release();
  }

  Optional<ItemResult> result() {
    return result;
  }

  boolean hasStatus(ItemOutcome.Status status) {
    return result.filter(it -> it.outcome().status() == status).isPresent();
  }

  /** Gives the item up. Without a result, any process may continue it. */
  void release() {
    isReleased = true;
  }

  boolean isReleased() {
    return isReleased;
  }
}
