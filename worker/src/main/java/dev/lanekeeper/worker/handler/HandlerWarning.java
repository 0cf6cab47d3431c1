package dev.lanekeeper.worker.handler;

/**
 * A probable mistake in a handler that can still run. Immutable.
 *
 * @param text a complete line for the log
 * @param why the consequence, for {@code doctor}
 * @param remedy the fix, for {@code doctor}
 */
public record HandlerWarning(String text, String why, String remedy) {}
