package dev.lanekeeper.core.store.held;

import java.util.Locale;

/** Why a message was held or became a dead letter. */
public enum Reason {
  /** The message's predecessors have not arrived yet. */
  EARLY,
  /** The message's group is blocked, or has earlier held messages. */
  BEHIND,
  /** The message used up its attempts. */
  ATTEMPTS,
  /** The handler rejected the message, or the message could not be decoded. */
  REJECTED,
  /** The message's dedup key or sequence number is already recorded with different content. */
  CONFLICT,
  /** The message's body belongs to another message group. */
  MISROUTED,
  /**
   * The message was overtaken: a later message of its group, sent to another queue, was applied
   * first.
   */
  REORDERED,

  /** The message's group had ended. */
  ENDED,
  /**
   * A missing sequence number did not arrive in time, so the group was parked. Also used for the
   * missing message if it arrives after an operator has skipped it.
   */
  GAP,
  /** The message's sequence number is lower than the one with which its group started. */
  STALE,
  /** An operator replaced the message's payload; the original is kept. */
  REPLACED,
  /**
   * A part of the message's work may be stored: its handler committed inside the transaction, or
   * changed a table that the rollback could not restore.
   */
  PARTLY_APPLIED,
  /** It is unknown whether the call to another service for this message took effect. */
  UNKNOWN_EFFECT;

  private final String label = name().toLowerCase(Locale.ROOT).replace('_', ' ');

  /** Returns the label that represents this reason in the database, in logs and in metrics. */
  public String label() {
    return label;
  }

  /** Returns whether the message only waits for its turn, as opposed to having been given up. */
  public boolean isWaiting() {
    return this == EARLY || this == BEHIND;
  }

  public static Reason ofLabel(String label) {
    return valueOf(label.toUpperCase(Locale.ROOT).replace(' ', '_'));
  }
}
