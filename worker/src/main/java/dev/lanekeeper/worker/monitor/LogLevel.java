package dev.lanekeeper.worker.monitor;

import ch.qos.logback.classic.Level;
import java.util.Optional;

/**
 * A value of {@code --log-level}. Immutable.
 *
 * @param logger the name of a logger or its package; empty for all
 */
public record LogLevel(String logger, Level level) {
  /** Reads {@code LEVEL} or {@code LOGGER=LEVEL}; empty if the level is unknown. */
  public static Optional<LogLevel> parse(String text) {
    int equals = text.indexOf('=');
    String logger = text.substring(0, Math.max(0, equals)).strip();
    return Optional.ofNullable(Level.toLevel(text.substring(equals + 1), null))
        .map(level -> new LogLevel(logger, level));
  }
}
