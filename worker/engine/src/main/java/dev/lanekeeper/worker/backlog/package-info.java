/** Reads and resets offsets at the brokers, and detects blocked queues. */
@NullMarked
package dev.lanekeeper.worker.backlog;

import org.jspecify.annotations.NullMarked;
