package dev.lanekeeper.engine.internal.operate;

import java.util.Locale;

/** The recorded actions of operators on message groups and consumer groups. */
public enum Action {
  PAUSE,
  RESUME,
  REDRIVE,
  SKIP_HEAD,
  REPLACE_HEAD,
  REVERT_HEAD,
  ACCEPT_HEAD,
  REOPEN,
  RESTART,
  REPLAY,
  REPLAY_FAILED,
  DISCARD,
  RESOLVE_EFFECT,
  RETIRE_BROKER,
  REMOVE_TOPIC,
  PAUSE_CONSUMER,
  RESUME_CONSUMER,
  ACCEPT_LOSS,
  REWIND;

  private final String label = name().toLowerCase(Locale.ROOT).replace('_', '-');

  /** Returns the action's name in the database and on the command line. */
  public String label() {
    return label;
  }
}
