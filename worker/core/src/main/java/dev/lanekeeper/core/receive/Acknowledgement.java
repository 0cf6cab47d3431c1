package dev.lanekeeper.core.receive;

import java.util.Locale;

/** The result of acknowledging a message. */
public enum Acknowledgement {
  /** The broker accepted the acknowledgement. */
  ACCEPTED,
  /** The broker refused the acknowledgement, or did not respond to any attempt. */
  REFUSED,
  /**
   * Processing finished after the message's lease (invisible time) had ended, so the message is
   * redelivered as a duplicate.
   */
  LATE;

  /** Returns the name used in traces. */
  String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
