package dev.lanekeeper.worker.message;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Locale;

/**
 * The limits of the database's key columns, in UTF-8 bytes. A longer key is rejected rather than
 * truncated, because two truncated keys could be equal.
 */
enum KeyLimit {
  SOURCE(1000),
  ID(250),
  MESSAGE_GROUP(250),
  TYPE(250);

  private final int maxBytes;

  KeyLimit(int maxBytes) {
    this.maxBytes = maxBytes;
  }

  /**
   * Checks a key against this limit, and returns the key.
   *
   * @throws UndecodableMessageException if the database cannot store it unchanged
   */
  String check(String value) {
    byte[] bytes = value.getBytes(UTF_8);
    if (bytes.length > maxBytes) {
      throw refused("has " + bytes.length + " bytes; at most " + maxBytes + " can be recorded");
    }
    if (value.indexOf('\0') >= 0) {
      throw refused("contains a NUL character");
    }
    if (!new String(bytes, UTF_8).equals(value)) {
      throw refused("contains half of a surrogate pair");
    }
    return value;
  }

  private UndecodableMessageException refused(String reason) {
    return new UndecodableMessageException(
        name().toLowerCase(Locale.ROOT).replace('_', ' ') + " " + reason);
  }
}
