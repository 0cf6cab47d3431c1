/**
 * The tables that messages are written to: one class for each, and a dialect for each database.
 * Every statement belongs to the transaction of its caller.
 */
@NullMarked
package dev.lanekeeper.worker.store;

import org.jspecify.annotations.NullMarked;
