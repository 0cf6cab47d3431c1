package dev.lanekeeper.engine.internal.operate.request;

import java.util.Locale;

/** Converts between enum constants and their names in the database. */
final class Labels {
  private Labels() {}

  static String of(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
