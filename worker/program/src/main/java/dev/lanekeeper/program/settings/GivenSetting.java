package dev.lanekeeper.program.settings;

/**
 * A value from the environment or the settings file. Immutable.
 *
 * @param name the option's name without its dashes
 * @param value the value as written; empty only for a setting of one topic
 * @param origin a description of where the value was set
 */
public record GivenSetting(String name, String value, String origin) {}
