package dev.lanekeeper.producer.send;

import dev.lanekeeper.program.record.Position;
import dev.lanekeeper.program.send.Dispatchable;
import dev.lanekeeper.program.send.EventMessage;

/**
 * A message that awaits confirmation. Immutable.
 *
 * @param number the record's index across all files
 */
public record PendingMessage(long number, Position position, EventMessage message)
    implements Dispatchable {}
