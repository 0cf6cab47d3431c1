package dev.lanekeeper.worker.process;

import dev.lanekeeper.worker.store.IncomingMessage;

/**
 * One run of the handler for a message.
 *
 * @param number counts the attempts of this message, from 1
 */
record Attempt(IncomingMessage message, ProcessingState state, int number) {}
