/** Reads and resets offsets at the brokers, and detects blocked queues. */
@NullMarked
package dev.lanekeeper.engine.internal.backlog;

import org.jspecify.annotations.NullMarked;
