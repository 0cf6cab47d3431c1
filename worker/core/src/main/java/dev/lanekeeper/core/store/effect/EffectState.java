package dev.lanekeeper.core.store.effect;

import java.util.Locale;

/** The state of an effect: a call to another service that is made for one message. */
public enum EffectState {
  /** A process has reserved the right to make the call, and may have made it. */
  IN_PROGRESS,
  /** The effect happened, and its result is stored. */
  DONE,
  /** The effect is known not to have happened. */
  FAILED,
  /** The caller died or got no response, so the effect may have happened. */
  UNKNOWN;

  private final String label = name().toLowerCase(Locale.ROOT);

  /** Returns the label that represents this state in the database and in command output. */
  public String label() {
    return label;
  }

  public static EffectState ofLabel(String label) {
    return valueOf(label.toUpperCase(Locale.ROOT));
  }
}
