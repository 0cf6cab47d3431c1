/** Processes a message to its outcome: attempts, the handler and the failure policies. */
@NullMarked
package dev.lanekeeper.worker.process;

import org.jspecify.annotations.NullMarked;
