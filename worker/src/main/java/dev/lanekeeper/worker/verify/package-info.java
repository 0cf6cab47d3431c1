/**
 * Compares a producer's receipts (its records of sent messages) with the outcomes recorded in the
 * database.
 */
@NullMarked
package dev.lanekeeper.worker.verify;

import org.jspecify.annotations.NullMarked;
