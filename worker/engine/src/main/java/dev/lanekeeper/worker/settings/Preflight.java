package dev.lanekeeper.worker.settings;

/** The modes of the checks before a start. */
public enum Preflight {
  /** Refuse a start that would not be safe. */
  ENFORCE,
  /** Log the findings, and start anyway. */
  WARN,
  /** Skip the checks. */
  OFF
}
