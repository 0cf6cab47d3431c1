/**
 * Detects that the database has lost commits, and keeps the queue offsets (checkpoints) from which
 * the lost messages must be redelivered (ops/adr/0014-checkpoints-from-recorded-offsets.md).
 */
@NullMarked
package dev.lanekeeper.core.restore;

import org.jspecify.annotations.NullMarked;
