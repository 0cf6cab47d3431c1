package dev.lanekeeper.worker.store;

import java.util.Locale;

/** Why a message was held or became a dead letter. */
public enum Reason {
  /** Its predecessors have not come yet. */
  EARLY,
  /** Its group is blocked, or has earlier held messages. */
  BEHIND,
  /** It used up its attempts. */
  ATTEMPTS,
  /** The handler, or the message contract, says that it can never succeed. */
  REJECTED,
  /** Its dedup key or its sequence belongs to another content. */
  CONFLICT,
  /** Its body belongs to another message group. */
  MISROUTED,
  /** A message that was sent later, to another queue, was applied before it. */
  REORDERED,

  /** Its group had ended. */
  ENDED,
  /** The predecessors that it waits for did not come in time; a reason for a group. */
  GAP,
  /** Its sequence number is lower than the one with which its group started. */
  STALE,
  /** An operator replaced its payload; the original is kept. */
  REPLACED,
  /** Its handler committed inside the transaction, so a part of its work may be stored. */
  PARTLY_APPLIED,
  /** It is unknown whether its effect outside the database happened. */
  UNKNOWN_EFFECT;

  private final String label = name().toLowerCase(Locale.ROOT).replace('_', ' ');

  /** Returns the word in the database, in logs and in metrics. */
  public String label() {
    return label;
  }

  public static Reason ofLabel(String label) {
    return valueOf(label.toUpperCase(Locale.ROOT).replace(' ', '_'));
  }
}
