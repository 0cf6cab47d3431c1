package dev.lanekeeper.core.store.group;

import java.util.Locale;

/** The state of a message group (worker/design.md, "Group states"). */
public enum GroupState {
  /** Messages are processed. */
  OPEN,
  /** A sequence number is missing; later messages are held until the missing message arrives. */
  WAITING,
  /** The group's next message cannot be applied; all later messages are held. */
  PARKED,
  /** An operator paused the group; all its messages are held. */
  PAUSED,
  /** The group's final message was applied; later messages become dead letters. */
  ENDED;

  private final String label = name().toLowerCase(Locale.ROOT);

  /** Returns the label that represents this state in the database, in logs and in metrics. */
  public String label() {
    return label;
  }

  public static GroupState ofLabel(String label) {
    return valueOf(label.toUpperCase(Locale.ROOT));
  }
}
