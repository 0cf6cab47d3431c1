package dev.lanekeeper.worker.message;

import dev.lanekeeper.api.DedupKey;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The keys with which a message is stored. Immutable.
 *
 * @param type the type as the database has it; absent in rows of early versions
 */
public record StoredKeys(
    MessageFormat format, DedupKey dedupKey, Optional<String> type, OptionalLong sequence) {
  private static final int MAX_TYPE_LENGTH = 255;

  /** Returns as much of a type as the database can store. */
  static String storableType(String type) {
    String clean = type.replace('\0', ' ');
    return clean.length() <= MAX_TYPE_LENGTH ? clean : clean.substring(0, MAX_TYPE_LENGTH);
  }
}
