package dev.lanekeeper.core.store.retention;

import dev.lanekeeper.core.config.CoreSettings;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * The retention periods of processed messages and their groups. Immutable.
 *
 * @param inbox how long the inbox row of an applied message is kept
 * @param groups how long an ended group, or an idle one without sequence numbers, is kept
 * @param sequences how long an idle open group with sequence numbers is kept; empty for ever
 * @param ids how long after an event its digest is kept; empty for ever
 */
public record Retention(
    Duration inbox, Duration groups, Optional<Duration> sequences, Optional<Duration> ids) {
  /** The default of {@code --inbox-retention}. */
  public static final Duration DEFAULT_INBOX = CoreSettings.INBOX_RETENTION.get(Map.of());
}
