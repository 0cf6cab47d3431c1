package dev.lanekeeper.core.message;

import dev.lanekeeper.api.DedupKey;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The decoded attributes that are stored with a message: its {@link MessageFormat}, dedup key,
 * event type and sequence number. Immutable.
 *
 * @param type the stored event type; absent in rows written by early Lanekeeper versions
 */
public record StoredKeys(
    MessageFormat format, DedupKey dedupKey, Optional<String> type, OptionalLong sequence) {
  private static final int MAX_TYPE_LENGTH = 255;

  /** Truncates an event type and replaces NUL characters, so that the database can store it. */
  static String storableType(String type) {
    String clean = type.replace('\0', ' ');
    return clean.length() <= MAX_TYPE_LENGTH ? clean : clean.substring(0, MAX_TYPE_LENGTH);
  }
}
