package dev.lanekeeper.engine;

import java.time.Duration;
import java.util.Optional;

/** A snapshot of a message group that waits for an operator. Immutable. */
public interface ParkedGroupDetails {
  /** Returns the name of the message group. */
  String name();

  /**
   * Returns why the group is parked, such as {@code attempts}, {@code rejected}, {@code conflict}
   * or {@code gap}.
   */
  String reason();

  /**
   * Returns the last error of the message that blocks the group, without a stack trace. It may
   * quote the payload.
   */
  Optional<String> error();

  /** Returns the time since the group was parked, by the database's clock. */
  Duration waitingTime();

  /** Returns the number of messages that the group holds. */
  int heldMessages();

  /** Returns the event id of the message that blocks the group; empty if the group holds none. */
  Optional<String> eventId();
}
