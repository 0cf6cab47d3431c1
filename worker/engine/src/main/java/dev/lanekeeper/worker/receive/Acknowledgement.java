package dev.lanekeeper.worker.receive;

import java.util.Locale;

/** The result of acknowledging a message. */
public enum Acknowledgement {
  /** The broker accepted the acknowledgement. */
  ACCEPTED,
  /** The broker refused it, or was unreachable until the lease ended. */
  REFUSED,
  /** The message was settled after its lease had ended, so it is redelivered as a duplicate. */
  LATE;

  /** Returns the name used in traces. */
  String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
