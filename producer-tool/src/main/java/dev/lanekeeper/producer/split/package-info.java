/**
 * Splits ledger messages, which each contain a batch of records of many orders, into one message
 * per record.
 */
@NullMarked
package dev.lanekeeper.producer.split;

import org.jspecify.annotations.NullMarked;
