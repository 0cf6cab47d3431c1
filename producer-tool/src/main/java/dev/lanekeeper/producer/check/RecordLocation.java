package dev.lanekeeper.producer.check;

import dev.lanekeeper.ledger.Position;

/**
 * The file position of a record, with the order that it belongs to and its sequence number.
 * Immutable.
 *
 * @param file the file's index in the list of input files
 */
record RecordLocation(int file, Position position, OrderCheck order, long sequence) {}
