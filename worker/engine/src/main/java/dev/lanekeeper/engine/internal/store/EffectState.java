package dev.lanekeeper.engine.internal.store;

import java.util.Arrays;

/** The state of an effect: a call to another service that is made for one message. */
public enum EffectState {
  /** A process has reserved the right to make the call, and may have made it. */
  IN_PROGRESS("in_progress"),
  /** The effect happened, and its result is stored. */
  DONE("done"),
  /** The effect is known not to have happened. */
  FAILED("failed"),
  /** The caller died or got no response, so the effect may have happened. */
  UNKNOWN("unknown");

  private final String label;

  EffectState(String label) {
    this.label = label;
  }

  /** Returns the label that represents this state in the database and in command output. */
  public String label() {
    return label;
  }

  public static EffectState ofLabel(String label) {
    return Arrays.stream(values())
        .filter(state -> state.label.equals(label))
        .findFirst()
        .orElseThrow(() -> new IllegalStateException("unknown effect state: " + label));
  }
}
