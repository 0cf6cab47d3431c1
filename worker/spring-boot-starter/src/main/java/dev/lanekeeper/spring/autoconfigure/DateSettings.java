package dev.lanekeeper.spring.autoconfigure;

import java.text.DateFormat;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Optional;

/**
 * The settings of a mapper that decide which instant a date's text means.
 *
 * @param zone the zone of a text without an offset
 * @param format the format of a {@code Date} without annotation; empty for Jackson's ISO format
 */
record DateSettings(ZoneId zone, Optional<DateFormat> format) {
  /** The defaults of Jackson, and so of {@code RocketMQTemplate} and its listeners. */
  static final DateSettings STANDARD = new DateSettings(ZoneOffset.UTC, Optional.empty());

  DateSettings {
    zone = zone.normalized();
  }
}
