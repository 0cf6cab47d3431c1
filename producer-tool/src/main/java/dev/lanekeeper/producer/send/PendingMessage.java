package dev.lanekeeper.producer.send;

import dev.lanekeeper.common.send.Dispatchable;
import dev.lanekeeper.common.send.EventMessage;
import dev.lanekeeper.ledger.Position;

/**
 * A message that awaits confirmation. Immutable.
 *
 * @param number the index of the message's record across all input files
 */
public record PendingMessage(long number, Position position, EventMessage message)
    implements Dispatchable {}
