package dev.lanekeeper.engine.internal.process;

import dev.lanekeeper.engine.internal.store.IncomingMessage;

/**
 * One run of the handler for a message.
 *
 * @param number the number of this attempt, starting at 1
 */
record Attempt(IncomingMessage message, ProcessingState state, int number) {}
