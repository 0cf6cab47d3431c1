package dev.lanekeeper.worker.operate.request;

import dev.lanekeeper.worker.store.GroupState;

/**
 * The stored result of an item, with the state in which it left its group. Immutable.
 *
 * @param processed the number of messages that were settled
 * @param heldCount the number of messages that the group still held
 */
public record ItemResult(
    RequestItem item, ItemOutcome outcome, int processed, int heldCount, GroupState groupState) {}
