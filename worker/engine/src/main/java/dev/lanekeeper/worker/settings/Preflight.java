package dev.lanekeeper.worker.settings;

/** The modes of the checks before a start. */
public enum Preflight {
  /** Refuse a start that would not be safe. */
  ENFORCE,
  /** Log what was found, and start. */
  WARN,
  /** Skip the checks. */
  OFF
}
