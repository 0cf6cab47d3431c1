package dev.lanekeeper.engine;

import java.util.Optional;

/** The result of a redrive. Immutable. */
public interface RedriveResult {
  /** Returns the number of held messages that were processed. */
  int processedMessages();

  /** Returns why the group is still parked; empty if it continues. */
  Optional<String> problem();
}
