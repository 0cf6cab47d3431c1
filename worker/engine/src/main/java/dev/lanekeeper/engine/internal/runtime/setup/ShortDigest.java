package dev.lanekeeper.engine.internal.runtime.setup;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lanekeeper.api.Fingerprint;
import java.util.List;

/**
 * Calculates digests that are short enough for people to compare. They show changes, and are no
 * protection against forgery. Stateless.
 */
public final class ShortDigest {
  private static final int LENGTH = 8;

  private ShortDigest() {}

  /** Returns the first hexadecimal digits of the texts' SHA-256 hash. */
  public static String of(List<String> texts) {
    return Fingerprint.of(null, String.join("\0", texts).getBytes(UTF_8))
        .hex()
        .substring(0, LENGTH);
  }
}
