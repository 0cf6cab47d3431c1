package dev.lanekeeper.producer.send;

import dev.lanekeeper.producer.message.EventMessage;
import dev.lanekeeper.program.record.Position;

/**
 * A message that awaits confirmation. Immutable.
 *
 * @param number the record's index across all files
 */
public record PendingMessage(long number, Position position, EventMessage message)
    implements Dispatchable {}
