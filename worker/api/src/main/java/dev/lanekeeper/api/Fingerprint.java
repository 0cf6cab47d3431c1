package dev.lanekeeper.api;

import dev.lanekeeper.api.internal.CanonicalJson;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/**
 * The fingerprint of a message body. If a message comes again under the same dedup key, the
 * fingerprint shows whether the content is the same (a duplicate) or different (a conflict).
 * Immutable.
 *
 * <p>It is a SHA-256 hash. For JSON, the order of members, white space and the spelling of numbers
 * do not matter. Any other body is compared byte for byte, and so is invalid JSON.
 *
 * @param hex 64 lower-case hexadecimal digits
 */
public record Fingerprint(String hex) {

  /**
   * Returns the fingerprint of a body.
   *
   * @param contentType the media type, with or without parameters. JSON is {@code
   *     application/json}, {@code text/json} and everything that ends with {@code +json}. Null
   *     means that the body is not JSON
   * @param body the body, as it was sent
   */
  public static Fingerprint of(@Nullable String contentType, byte[] body) {
    if (CanonicalJson.isJsonType(contentType)) {
      try {
        String canonical = CanonicalJson.fingerprintForm(CanonicalJson.read(body));
        return ofBytes(canonical.getBytes(StandardCharsets.US_ASCII));
      } catch (JacksonException | ArithmeticException | NumberFormatException unreadable) {
        return ofBytes(body); // Invalid JSON is fingerprinted as bytes.
      }
    }
    return ofBytes(body);
  }

  private static Fingerprint ofBytes(byte[] bytes) {
    try {
      return new Fingerprint(
          HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes)));
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException("every Java platform has SHA-256", impossible);
    }
  }

  @Override
  public String toString() {
    return hex;
  }
}
