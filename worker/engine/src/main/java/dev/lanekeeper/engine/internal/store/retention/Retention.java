package dev.lanekeeper.engine.internal.store.retention;

import java.time.Duration;

/**
 * The retention periods of processed messages and ended groups. Immutable.
 *
 * @param inbox how long the inbox row of an applied message is kept
 * @param groups how long the row of an ended message group is kept; groups that have not ended are
 *     kept forever
 */
public record Retention(Duration inbox, Duration groups) {

  /** The default of {@code --inbox-retention}. */
  public static final Duration DEFAULT_INBOX = Duration.ofDays(7);
}
