package dev.lanekeeper.engine.internal.doctor;

import java.util.Locale;

/** Formats sizes in readable units, such as {@code 900 B}, {@code 1.5 kB} and {@code 20.0 GB}. */
final class ByteText {
  private static final String PREFIXES = "kMGTPE";

  private ByteText() {}

  /** Formats a size in decimal units. */
  static String of(long bytes) {
    if (bytes < 1000) {
      return bytes + " B";
    }
    int prefix = 0;
    double size = bytes / 1e3;
    while (size >= 999.95) {
      size /= 1e3;
      prefix++;
    }
    return String.format(Locale.ROOT, "%.1f %sB", size, PREFIXES.charAt(prefix));
  }
}
