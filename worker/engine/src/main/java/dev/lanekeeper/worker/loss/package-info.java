/**
 * Detects that the database has lost commits, and keeps the checkpoints to which a rewind returns
 * (ops/adr/0014-checkpoints-from-recorded-offsets.md).
 */
@NullMarked
package dev.lanekeeper.worker.loss;

import org.jspecify.annotations.NullMarked;
