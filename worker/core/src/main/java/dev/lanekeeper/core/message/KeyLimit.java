package dev.lanekeeper.core.message;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lanekeeper.api.Fingerprint;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.util.Locale;

/**
 * The limits of the database's key columns, in UTF-8 bytes. A longer key is rejected or gets a
 * digest. It is never just truncated, because two truncated keys could be equal.
 */
enum KeyLimit {
  SOURCE(1000),
  ID(250),
  MESSAGE_GROUP(250),
  TYPE(250);

  private static final String DIGEST_MARK = "...sha256:";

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
    if (!fits(value)) {
      throw refused(
          "has "
              + value.getBytes(UTF_8).length
              + " bytes; at most "
              + maxBytes
              + " can be recorded");
    }
    return checkCharacters(value);
  }

  boolean fits(String value) {
    return value.getBytes(UTF_8).length <= maxBytes;
  }

  /**
   * Returns the form in which a key that does not fit is stored: the start of a readable text, and
   * the SHA-256 digest of the whole key. This format must not change.
   *
   * @throws UndecodableMessageException if the database cannot store the key's characters
   */
  String abbreviate(String key, String readable) {
    String digest = DIGEST_MARK + Fingerprint.of(null, checkCharacters(key).getBytes(UTF_8)).hex();
    CharBuffer text = CharBuffer.wrap(readable);
    // The encoder stops before the first character that does not fit.
    UTF_8.newEncoder().encode(text, ByteBuffer.allocate(maxBytes - digest.length()), true);
    return text.flip() + digest;
  }

  private String checkCharacters(String value) {
    if (value.indexOf('\0') >= 0) {
      throw refused("contains a NUL character");
    }
    if (!new String(value.getBytes(UTF_8), UTF_8).equals(value)) {
      throw refused("contains half of a surrogate pair");
    }
    return value;
  }

  private UndecodableMessageException refused(String reason) {
    return new UndecodableMessageException(
        name().toLowerCase(Locale.ROOT).replace('_', ' ') + " " + reason);
  }
}
