package dev.lanekeeper.producer.check;

import dev.lanekeeper.program.record.Position;

/**
 * The location of a record in the files and in its order. Immutable.
 *
 * @param file the index of the file
 */
record RecordLocation(int file, Position position, OrderCheck order, long sequence) {}
