package dev.lanekeeper.core.store.consumer;

import dev.lanekeeper.common.settings.Setting;
import dev.lanekeeper.common.settings.SettingName;
import dev.lanekeeper.core.config.CoreSettings;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A setting that determines how a consumer group filters, groups, identifies or orders messages.
 * The database records its value.
 */
public enum Rule {
  GROUP_KEY(
      CoreSettings.GROUP_KEY,
      "New messages can belong to other groups than earlier ones. They can overtake held messages,"
          + " and their sequences start again"),
  DEDUP_KEY(
      CoreSettings.DEDUP_KEY,
      "Known messages are recorded under their old keys. If one is sent or delivered again, it is"
          + " not recognized and can be applied twice"),
  DEDUP_COMPARE(
      CoreSettings.DEDUP_COMPARE,
      "Parked conflicts stay parked until you redrive them. With id, a message with a known dedup"
          + " key is a duplicate, whatever it contains"),
  SEQUENCE_KEY(
      CoreSettings.SEQUENCE_KEY,
      "Known groups keep their last number. New numbers that do not continue it wait or are not"
          + " applied"),
  TYPE_KEY(
      CoreSettings.TYPE_KEY,
      "A known message that is sent again is a conflict if its type differs now"),
  SEQUENCE_RULE(
      CoreSettings.SEQUENCE_RULE,
      "Known groups keep their last number, and stale messages stay unapplied. Groups wait for"
          + " missing numbers only with consecutive"),
  FIRST_SEQUENCE(
      CoreSettings.FIRST_SEQUENCE, "Groups whose sequence has started keep their position"),
  IGNORE_TYPES(
      "", "Known messages stay applied or ignored. The new list also applies to held messages"),
  /** The tags, or an SQL92 filter. A consumer group has only one of them. */
  TAGS(
      "",
      "The broker does not deliver messages that the old filter has skipped, unless you rewind"),

  /**
   * Whether a message's RocketMQ keys are {@code sorted} or used {@code as-sent}. No option sets
   * this rule; it depends on the Lanekeeper version that first used the consumer group.
   */
  KEY_ORDER("sorted", "Known messages with several keys may not be recognized");

  /** The value of {@link #KEY_ORDER} for consumer groups that a version before 0.3.0 has used. */
  public static final String KEYS_AS_SENT = "as-sent";

  /** Precedes an SQL92 filter in a value of {@link #TAGS}. */
  public static final String SQL_PREFIX = "SQL92: ";

  private final String defaultValue;
  private final String effectOfChange;

  Rule(Setting<String> setting, String effectOfChange) {
    this(setting.defaultValue().orElseThrow(), effectOfChange);
  }

  Rule(String defaultValue, String effectOfChange) {
    this.defaultValue = defaultValue;
    this.effectOfChange = effectOfChange;
  }

  /** Returns the name in the database. */
  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns the name of the setting for the rule. */
  public SettingName setting() {
    return SettingName.of(label());
  }

  /** Returns whether this is a setting for keys, sequences, comparing or ignored types. */
  public boolean isKeyRule() {
    return this != TAGS && this != KEY_ORDER;
  }

  public String defaultValue() {
    return defaultValue;
  }

  /** Returns whether two values have the same effect. The order within a list does not matter. */
  boolean isSame(String value, String other) {
    return ((this == TAGS && !value.startsWith(SQL_PREFIX)) || this == IGNORE_TYPES)
        ? elements(value).equals(elements(other))
        : value.equals(other);
  }

  private static Set<String> elements(String list) {
    return Stream.of(list.split(",", -1)).map(String::strip).collect(Collectors.toSet());
  }

  /** Explains how changing the value affects the messages and groups already in the database. */
  public String effectOfChange() {
    return effectOfChange;
  }
}
