package dev.lanekeeper.core.gate;

import java.util.Locale;

/** A worker's state in one word, as health and {@code status} show it. */
public enum Phase {
  STOPPING,
  STARTING,
  PAUSED,
  OUTAGE,
  FAILING,
  RECEIVING;

  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
