/** Repairs the sequence numbers of an outbox whose database was restored. */
@NullMarked
package dev.lanekeeper.worker.operate.outbox;

import org.jspecify.annotations.NullMarked;
