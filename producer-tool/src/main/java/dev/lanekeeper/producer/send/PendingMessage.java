package dev.lanekeeper.producer.send;

import dev.lanekeeper.program.record.Position;
import dev.lanekeeper.program.send.Dispatchable;
import dev.lanekeeper.program.send.EventMessage;

/**
 * A message that awaits confirmation. Immutable.
 *
 * @param number the index of the message's record across all input files
 */
public record PendingMessage(long number, Position position, EventMessage message)
    implements Dispatchable {}
