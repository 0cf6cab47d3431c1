package dev.lanekeeper.producer.check;

import dev.lanekeeper.program.record.Position;

/**
 * The file position of a record, with the order that it belongs to and its sequence number.
 * Immutable.
 *
 * @param file the index of the file
 */
record RecordLocation(int file, Position position, OrderCheck order, long sequence) {}
