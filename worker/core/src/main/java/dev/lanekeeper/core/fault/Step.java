package dev.lanekeeper.core.fault;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The steps of processing a message, in order. A message may skip some. Each step is reported
 * immediately after the event that it names.
 */
public enum Step {
  /** A receive call returned messages. */
  RECEIVED,
  /** The message was decoded. */
  DECODED,
  /** The group's row is locked, and the transaction has written nothing yet. */
  GROUP_LOCKED,
  /** The start of an attempt is recorded and committed, but the handler has not run. */
  ATTEMPT_RECORDED,
  /**
   * This worker has committed its reservation of an external call, but has not started the call.
   */
  EFFECT_CLAIMED,
  /** The external call has returned, but its result is not stored. */
  EFFECT_CALLED,
  /** The inbox row is written and the group's row is updated, but neither is committed. */
  INBOX_WRITTEN,
  /** The handler has made its database changes, which are not committed. */
  HANDLER_RAN,
  /** The outcome is committed, but not acknowledged. */
  COMMITTED,
  /** The rows of deferred messages are written, but not committed. */
  DEFERRING,
  /** Deferred messages are committed, but not acknowledged. */
  DEFERRED,
  /** A worker has reserved a group for itself and read the group's deferred messages. */
  DEFERRED_LOADED,
  /** The broker has received the acknowledgement. */
  ACKNOWLEDGED,
  /**
   * The broker has extended the time for which the message is reserved for this worker. Does not
   * occur in pull mode.
   */
  LEASE_EXTENDED,
  /** The transaction that stores the message as held has committed. */
  HELD,
  /** The transaction that parks the group has committed. */
  PARKED,
  /** The transaction that records the fate of a group's next held message has committed. */
  DRAINED,
  /** A redrive has committed the outcome of a held message of a parked group. */
  REDRIVEN;

  /**
   * Returns the step's name in the system property {@code lanekeeper.fault}, such as {@code
   * group-locked}.
   */
  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns the step of this name. */
  public static Optional<Step> of(String label) {
    return Arrays.stream(values()).filter(step -> step.label().equals(label)).findFirst();
  }

  static List<String> labels() {
    return Arrays.stream(values()).map(Step::label).toList();
  }
}
