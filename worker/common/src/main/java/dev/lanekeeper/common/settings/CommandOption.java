package dev.lanekeeper.common.settings;

import java.util.Locale;

/**
 * The options of our programs that advice mentions, and that are no settings. They are spelled
 * alike for all users, because only a command takes them.
 */
public enum CommandOption {
  ACCEPT_LOSS,
  ALL_PARKED,
  DB,
  DB_SESSIONS,
  DRY_RUN,
  FORCE,
  GROUP,
  HANDLER,
  OFFSETS_RESET,
  ORDERLY,
  REASON,
  REASON_IS,
  TO,
  TOPIC,
  TO_RESTORE,
  UNTIL_IDLE,
  VERBOSE;

  public String key() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  @Override
  public String toString() {
    return Spelling.COMMAND_LINE.of(SettingName.of(key()));
  }
}
