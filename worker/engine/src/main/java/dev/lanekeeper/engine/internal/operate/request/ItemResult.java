package dev.lanekeeper.engine.internal.operate.request;

import dev.lanekeeper.core.store.group.GroupState;
import org.jdbi.v3.core.mapper.Nested;

/**
 * The stored result of one item of an operator's request, such as one group of a redrive, with the
 * group's state afterwards. Immutable.
 *
 * @param processed the number of messages that were processed
 * @param heldCount the number of messages that the group still held
 */
public record ItemResult(
    @Nested RequestItem item,
    @Nested ItemOutcome outcome,
    int processed,
    int heldCount,
    GroupState groupState) {}
